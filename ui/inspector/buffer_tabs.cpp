#include "ui/inspector/buffer_tabs.h"

#include "ui/models/base/value_format.h"
#include "ui/models/message/open_document.h"
#include "ui/models/message/record_field_texts.h"
#include "ui/models/message/record_sets.h"
#include "ui/style/metrics.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QSignalBlocker>
#include <QTabBar>

namespace brokerscope {
namespace {

// With its partition, where the message has several.
QString bufferName(const OpenDocument& document, const DocumentPart& whole) {
    const NodeRef set = whole.parent != nullptr ? whole.parent->owner : NodeRef();
    const bool hasOthers = set.isValid() && recordSetsOf(document.message(), 2).size() > 1;
    const QString partition = hasOthers ? visibleText(QString::fromStdString(document.recordsName(set))) : QString();
    return partition.isEmpty() ? partName(whole) : QStringLiteral("%1 · %2").arg(partition, partName(whole));
}

}  // namespace

BufferTabs::BufferTabs(QWidget* parent)
    : QWidget(parent), m_tabs(new QTabBar(this)), m_origin(new QPushButton(tr("Origin"), this)) {
    m_tabs->setDrawBase(false);
    m_tabs->setExpanding(false);
    m_tabs->setUsesScrollButtons(true);
    m_tabs->setElideMode(Qt::ElideRight);
    m_tabs->setAccessibleName(tr("Message buffers"));
    m_origin->setFlat(true);
    m_origin->setToolTip(tr("Select the field that these bytes were decompressed from"));
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(Metrics::Spacing / 2, 0, Metrics::Spacing / 2, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_tabs, 1);
    layout->addWidget(m_origin);
    connect(m_tabs, &QTabBar::currentChanged, this, [this](int tab) {
        if (tab >= 0) {
            Q_EMIT bufferChosen(m_buffers[static_cast<std::size_t>(tab)]);
        }
    });
    connect(m_origin, &QPushButton::clicked, this, &BufferTabs::originWanted);
    hide();
}

void BufferTabs::setDocument(const std::shared_ptr<OpenDocument>& document, BufferId shown) {
    const QSignalBlocker quiet(m_tabs);
    m_buffers = document != nullptr ? document->buffers() : std::vector<BufferId>();
    std::erase_if(m_buffers,
                  [&](BufferId buffer) { return buffer != shown && document->wholeOf(buffer)->tree->bytes->empty(); });
    // A search may open hundreds of batches. The message has a tab, and so has the shown or else the latest batch.
    if (m_buffers.size() > 2) {
        m_buffers = {BufferId::Main, shown != BufferId::Main ? shown : m_buffers.back()};
    }
    while (m_tabs->count() > static_cast<int>(m_buffers.size())) {
        m_tabs->removeTab(m_tabs->count() - 1);
    }
    for (std::size_t i = 0; i < m_buffers.size(); ++i) {
        const int tab = static_cast<int>(i);
        const QString name = bufferName(*document, *document->wholeOf(m_buffers[i]));
        const QString label = QString(name).replace(u'&', QStringLiteral("&&"));
        if (tab < m_tabs->count()) {
            m_tabs->setTabText(tab, label);
        } else {
            m_tabs->addTab(label);
        }
        m_tabs->setTabToolTip(tab, name);
        if (m_buffers[i] == shown) {
            m_tabs->setCurrentIndex(tab);
        }
    }
    // A bar that is hidden does not tell its layout of tabs that come.
    m_tabs->updateGeometry();
    m_origin->setVisible(shown != BufferId::Main);
    setVisible(m_buffers.size() > 1);
}

}  // namespace brokerscope
