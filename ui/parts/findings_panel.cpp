#include "ui/parts/findings_panel.h"
#include "core/text/groups/finding_text.h"

#include "core/text/formats/assignment_text.h"
#include "ui/parts/diagnosis_dialog.h"
#include "ui/parts/finding_list_model.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/tables/list_placeholder.h"
#include "ui/widgets/tables/plain_table.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QTableView>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kFindingsTableHeight = 124;
constexpr int kMaxStandaloneRows = 8;

// The message of a logged error or a malformed frame is an explanation, and too long for its row.
QString findingAdviceText(const Finding& finding) {
    QStringList paragraphs;
    if (!finding.lines.empty() || finding.code == "MALFORMED_FRAME") {
        paragraphs.append(QString::fromStdString(escapedName(finding.message)) + u'.');
    }
    paragraphs.append(QString::fromStdString(finding.advice));
    if (!finding.next.empty()) {
        paragraphs.append(FindingsPanel::tr("Next: %1").arg(QString::fromStdString(escapedName(finding.next))));
    }
    if (const std::string time = findingTimeText(finding); !time.empty()) {
        paragraphs.append(FindingsPanel::tr("Time: %1").arg(QString::fromStdString(time)));
    }
    return paragraphs.join(u'\n');
}

}  // namespace

FindingsPanel::FindingsPanel(QWidget* parent)
    : QFrame(parent)
    , m_model(new FindingListModel(this))
    , m_table(makePlainTable(*m_model, "findings", tr("Findings"), this))
    , m_placeholder(new ListPlaceholder(*m_table, {}))
    , m_advice(new QLabel(this))
    , m_details(new QHBoxLayout)
    , m_evidence(new QLabel(this))
    , m_links(new FindingLinks(this)) {
    setFrameShape(QFrame::StyledPanel);
    growColumns(*m_table);
    followFont(*m_table, [this] { fitTable(); });
    m_advice->setWordWrap(true);
    m_advice->setTextFormat(Qt::PlainText);
    m_advice->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_evidence->setTextFormat(Qt::RichText);
    m_evidence->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    m_evidence->setAccessibleName(tr("Evidence"));
    connect(m_evidence, &QLabel::linkActivated, this,
            [this](const QString& index) { Q_EMIT evidenceChosen(selected().citations.at(index.toULongLong())); });
    m_table->setFrameShape(QFrame::NoFrame);
    m_details->setContentsMargins(Metrics::Spacing, 0, Metrics::Spacing, Metrics::Spacing);
    m_details->addWidget(m_advice, 1);
    auto* links = new QHBoxLayout;
    links->setSpacing(Metrics::Margin);
    links->addWidget(m_links);
    links->addWidget(m_evidence, 1);
    m_details->addLayout(links);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(1, 1, 1, 1);
    layout->addWidget(m_table);
    layout->addLayout(m_details);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &FindingsPanel::showSelected);
    connect(m_links, &FindingLinks::diagnosisRequested, this, std::bind_front(diagnoseAddress, this));
}

void FindingsPanel::setStandalone() {
    m_isStandalone = true;
    m_details->setDirection(QBoxLayout::TopToBottom);
}

void FindingsPanel::fitTable() {
    const int rows = std::min(m_model->rowCount(), kMaxStandaloneRows);
    const int fitted = m_table->horizontalHeader()->sizeHint().height() +
                       rows * m_table->verticalHeader()->defaultSectionSize() + Metrics::Margin;
    m_table->setFixedHeight(m_isStandalone ? fitted : scaledToFont(kFindingsTableHeight));
}

void FindingsPanel::setFindings(const std::shared_ptr<const std::vector<Finding>>& all) {
    m_placeholder->setText(all != nullptr ? tr("No findings") : tr("Analysing…"));
    const auto next = all != nullptr ? all : std::make_shared<const std::vector<Finding>>();
    if (next.get() == &m_model->findings() || *next == m_model->findings()) {
        return;
    }
    const std::vector<Finding>& findings = *next;
    const int before = m_table->currentIndex().row();
    const auto same = std::ranges::find_if(findings, [&](const Finding& finding) {
        const Finding* selected = before >= 0 ? &m_model->findings()[static_cast<std::size_t>(before)] : nullptr;
        return selected != nullptr && finding.code == selected->code && finding.subject == selected->subject &&
               finding.cause == selected->cause && finding.effectOf == selected->effectOf &&
               finding.severity == selected->severity;
    });
    const int selected = same != findings.end() ? static_cast<int>(same - findings.begin()) : 0;
    m_model->setFindings(next);
    fitTable();
    if (selected != before) {
        m_table->setCurrentIndex(m_model->index(selected, 0));
    }
    showSelected();
    Q_EMIT findingsChanged();
}

const std::vector<Finding>& FindingsPanel::findings() const {
    return m_model->findings();
}

// Links get their colour when the text is parsed.
void FindingsPanel::changeEvent(QEvent* event) {
    QFrame::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) {
        m_evidence->clear();
        showSelected();
    }
}

Finding FindingsPanel::selected() const {
    const auto row = static_cast<std::size_t>(m_table->currentIndex().row());
    return row < findings().size() ? findings()[row] : Finding();
}

void FindingsPanel::showSelected() {
    const Finding finding = selected();
    m_links->setFinding(finding, !m_isStandalone);
    m_advice->setText(findingAdviceText(finding));
    QStringList links;
    for (std::size_t i = 0; i < finding.citations.size(); ++i) {
        if (const ExchangeId id = finding.citations[i].place.exchange; id != ExchangeId::None) {
            links.append(QStringLiteral("<a href=\"%1\">%2</a>").arg(i).arg(exchangeNumber(id)));
        } else if (const auto& line = finding.citations[i].place.line; line != nullptr && m_isStandalone) {
            links.append(QStringLiteral("<a href=\"%1\">%2</a>").arg(i).arg(line->number));
        }
    }
    const QString label = m_isStandalone ? tr("Evidence: line %1") : tr("Evidence: frame %1");
    m_evidence->setText(links.isEmpty() ? QString() : label.arg(links.join(QStringLiteral(", "))));
    Q_EMIT selectionChanged();
}

}  // namespace brokerscope
