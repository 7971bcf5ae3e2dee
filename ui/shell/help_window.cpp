#include "ui/shell/help_window.h"

#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/behaviour/first_size.h"
#include "ui/widgets/search_field.h"

#include <QAbstractTextDocumentLayout>
#include <QGridLayout>
#include <QListWidget>
#include <QMessageBox>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollBar>
#include <QShortcut>
#include <QTextBlock>
#include <QTextBrowser>
#include <QTextTable>

namespace brokerscope {
namespace {

constexpr QSize kHelpSize(1160, 820);
constexpr int kContentsWidth = 250;
constexpr int kPictureWidth = 820;
constexpr int kAboutIconSize = 64;

// Shows screenshots, which are as wide as a whole window, at the width of the text.
class ManualBrowser : public QTextBrowser {
public:
    using QTextBrowser::QTextBrowser;

    QVariant loadResource(int type, const QUrl& name) override {
        QVariant resource = QTextBrowser::loadResource(type, name);
        if (type != QTextDocument::ImageResource) {
            return resource;
        }
        const QImage picture = QImage::fromData(resource.toByteArray());
        const int width = std::min(picture.width(), qRound(kPictureWidth * devicePixelRatio()));
        QImage scaled = picture.scaledToWidth(width, Qt::SmoothTransformation);
        scaled.setDevicePixelRatio(devicePixelRatio());
        return scaled;
    }
};

// As Markdown links name a heading: "read-a-groups-timeline".
QString headingAnchor(const QString& heading) {
    return heading.toLower().remove(QRegularExpression(QStringLiteral("[^\\w -]"))).replace(u' ', u'-');
}

}  // namespace

HelpWindow::HelpWindow(QWidget* parent)
    : QWidget(parent, Qt::Window), m_contents(new QListWidget(this)), m_browser(new ManualBrowser(this)) {
    setWindowTitle(tr("User guide – Brokerscope"));
    m_contents->setAccessibleName(tr("Contents"));
    m_contents->setFixedWidth(scaledToFont(kContentsWidth));
    m_contents->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_browser->setAccessibleName(tr("User guide"));
    m_browser->setOpenExternalLinks(true);
    m_browser->document()->setDocumentMargin(2 * Metrics::Margin);
    auto* back = new QPushButton(icon(QStringLiteral("chevron-left")), tr("Back"), this);
    back->setEnabled(false);
    auto* allPages = new QPushButton(tr("All pages"), this);
    connect(allPages, &QPushButton::clicked, this, [this] { open(QStringLiteral("guide/window.md#all-pages")); });
    auto* search = new SearchField(tr("Find on this page"), this);
    connect(back, &QPushButton::clicked, m_browser, &QTextBrowser::backward);
    connect(m_browser, &QTextBrowser::backwardAvailable, back, &QWidget::setEnabled);
    connect(m_browser, &QTextBrowser::sourceChanged, this, &HelpWindow::formatPage);
    connect(m_contents, &QListWidget::currentItemChanged, this, [this](const QListWidgetItem* item) {
        if (item != nullptr) {
            scrollToBlock(item->data(Qt::UserRole).toInt());
        }
    });
    connect(search, &QLineEdit::returnPressed, this, [this, search] {
        if (!m_browser->find(search->text())) {
            m_browser->moveCursor(QTextCursor::Start);
            m_browser->find(search->text());
        }
    });
    new QShortcut(QKeySequence::Find, this, search, qOverload<>(&QWidget::setFocus));
    new QShortcut(QKeySequence::Close, this, this, &QWidget::close);
    auto* layout = new QGridLayout(this);
    layout->addWidget(back, 0, 0);
    layout->addWidget(allPages, 0, 1);
    layout->addWidget(search, 0, 2);
    layout->addWidget(m_contents, 1, 0, 1, 2);
    layout->addWidget(m_browser, 1, 2);
    layout->setColumnStretch(2, 1);
    resize(firstSize(kHelpSize, *this));
}

void HelpWindow::open(const QString& page) {
    // A heading's position is known only at the final width.
    show();
    m_browser->setSource(QUrl(QStringLiteral("qrc:/docs/") + page));
    m_browser->setFocus();
    activateWindow();
}

// Qt's Markdown import gives headings no anchors, and paragraphs no margins.
void HelpWindow::formatPage(const QUrl& url) {
    m_contents->clear();
    QTextCursor batch(m_browser->document());
    batch.beginEditBlock();
    int target = -1;
    for (QTextBlock block = m_browser->document()->begin(); block.isValid(); block = block.next()) {
        QTextBlockFormat format = block.blockFormat();
        QTextCursor cursor(block);
        if (cursor.currentTable() == nullptr && !format.nonBreakableLines() && cursor.currentList() == nullptr) {
            format.setTopMargin(format.headingLevel() > 0 ? 2 * Metrics::Margin : Metrics::Spacing);
            format.setBottomMargin(Metrics::Spacing);
            cursor.setBlockFormat(format);
        }
        if (format.headingLevel() == 0) {
            continue;
        }
        auto* item = new QListWidgetItem(block.text(), m_contents);
        item->setData(Qt::UserRole, block.blockNumber());
        target = headingAnchor(block.text()) == url.fragment() ? m_contents->count() - 1 : target;
    }
    for (QTextFrame* frame : m_browser->document()->rootFrame()->childFrames()) {
        if (auto* table = qobject_cast<QTextTable*>(frame)) {
            QTextTableFormat format = table->format();
            format.setBorderCollapse(true);
            format.setCellPadding(Metrics::Spacing / 2.0);
            format.setBorderBrush(Palette::of(palette()).border);
            table->setFormat(format);
        }
    }
    batch.endEditBlock();
    m_contents->setCurrentRow(target);
}

void HelpWindow::scrollToBlock(int number) {
    const QTextDocument& document = *m_browser->document();
    const QRectF place = document.documentLayout()->blockBoundingRect(document.findBlockByNumber(number));
    m_browser->verticalScrollBar()->setValue(qRound(place.top()));
}

void showAboutBox(QWidget& parent) {
    auto* box = new QMessageBox(&parent);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setWindowTitle(HelpWindow::tr("About Brokerscope"));
    box->setIconPixmap(applicationIcon().pixmap(kAboutIconSize));
    box->setText(HelpWindow::tr("Brokerscope %1").arg(QLatin1String(BROKERSCOPE_VERSION)));
    box->setInformativeText(HelpWindow::tr("An explorer for the Apache Kafka® wire protocol.\n\n"
                                           "Licence: GPL-3.0-or-later; the core library is Apache-2.0.\n"
                                           "Running on Qt %1.")
                                .arg(QLatin1String(qVersion())));
    box->setTextInteractionFlags(Qt::TextSelectableByMouse);
    box->open();
}

}  // namespace brokerscope
