#include "ui/pages/proxy/fault_rules_panel.h"
#include <QLineEdit>

#include "core/base/files/input_path.h"
#include "core/base/files/output_file.h"
#include "ui/parts/filter_field.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/save_path.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/tables/list_placeholder.h"
#include "ui/widgets/tables/plain_table.h"

#include <QFileDialog>
#include <QHBoxLayout>
#include <QMenu>
#include <QPushButton>
#include <QTableView>

namespace brokerscope {
namespace {

enum RuleColumn : int { RuleTextColumn, RuleHitsColumn };

QString textOfView(std::string_view text) {
    return QString::fromUtf8(text.data(), static_cast<qsizetype>(text.size()));
}

}  // namespace

FaultRulesPanel::FaultRulesPanel(const SchemaRegistry& registry, QWidget* parent)
    : QWidget(parent)
    , m_registry(registry)
    , m_model(0, 2)
    , m_table(makePlainTable(m_model, nullptr, tr("Fault rules"), this))
    , m_messages(new MessageBar(this)) {
    m_model.setHorizontalHeaderLabels({tr("Rule"), tr("Hits")});
    growColumns(*m_table).setStretchedColumn(RuleTextColumn);
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setEditTriggers(QAbstractItemView::DoubleClicked | QAbstractItemView::EditKeyPressed);
    new ListPlaceholder(*m_table, tr("No rules. Select a client above, add a preset, and check it to enable it."));
    connect(&m_model, &QStandardItemModel::itemChanged, this, [this](const QStandardItem* item) {
        if (item->column() == RuleTextColumn) {
            readRules();
        }
    });
    connect(&m_model, &QAbstractItemModel::rowsRemoved, this, &FaultRulesPanel::readRules);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_messages);
    layout->addWidget(m_table, 1);
    layout->addLayout(makeButtons());
}

QLayout* FaultRulesPanel::makeButtons() {
    auto* layout = new QHBoxLayout;
    layout->setContentsMargins(Metrics::Spacing, 0, Metrics::Spacing, Metrics::Spacing);
    const auto add = [&](const char* iconName, const QString& text, const std::function<void()>& handler) {
        auto* button = new QPushButton(icon(QLatin1String(iconName)), text, this);
        connect(button, &QPushButton::clicked, this, handler);
        layout->addWidget(button);
        return button;
    };
    auto* presets = new QMenu(this);
    for (const FaultPreset& preset : faultPresets()) {
        presets->addAction(textOfView(preset.title), this, [this, preset] { addPreset(preset); });
    }
    add("add", tr("Add preset"), [] {})->setMenu(presets);
    add("compose", tr("Add rule"), [this] { editNewRule(QStringLiteral("api:Produce => delay 200ms")); });
    add("remove", tr("Remove"), [this] { m_model.removeRow(m_table->currentIndex().row()); });
    layout->addStretch();
    add("open", tr("Load…"), [this] {
        if (const QString path = QFileDialog::getOpenFileName(this, tr("Load fault rules")); !path.isEmpty()) {
            loadFile(path);
        }
    });
    add("save", tr("Save as…"), [this] { saveAs(); });
    return layout;
}

void FaultRulesPanel::setTarget(const QString& clientId, const QString& memberId) {
    m_clientId = clientId;
    m_memberId = memberId;
}

void FaultRulesPanel::addPreset(const FaultPreset& preset) {
    // Only requests to the coordinator name the member.
    const bool isOfMember = !m_memberId.isEmpty() && preset.rule.starts_with("api:Heartbeat");
    const QString filter = isOfMember ? QStringLiteral("request.memberId:%1 ").arg(quotedForFilter(m_memberId))
                           : !m_clientId.isEmpty() ? QStringLiteral("clientId:%1 ").arg(quotedForFilter(m_clientId))
                                                   : QString();
    addRule(filter + QStringLiteral("=> preset ") + textOfView(preset.name));
}

void FaultRulesPanel::addRule(const QString& text) {
    auto* rule = new QStandardItem(text);
    rule->setCheckable(true);
    auto* hits = new QStandardItem;
    hits->setEditable(false);
    m_model.appendRow({rule, hits});
    m_table->setCurrentIndex(rule->index());
}

// With its value selected, if it sets one.
void FaultRulesPanel::editNewRule(const QString& text) {
    addRule(text);
    m_table->edit(m_table->currentIndex());
    const auto value = static_cast<int>(text.indexOf(u'=', text.indexOf(u'>')) + 1);
    if (auto* editor = qobject_cast<QLineEdit*>(m_table->indexWidget(m_table->currentIndex()))) {
        editor->setSelection(value, static_cast<int>(text.size()) - value);
    }
}

void FaultRulesPanel::loadFile(const QString& path) {
    const auto rules =
        openInput(path.toStdString(), {})
            .and_then([](const auto& file) { return file->bytes(0, kMaxFaultRulesBytes + 1); })
            .and_then([this](const ByteBuffer& text) { return parseFaultRules(asText(text), m_registry); });
    if (!rules) {
        m_messages->showMessage(StatusKind::Error,
                                tr("%1: %2").arg(path, QString::fromStdString(rules.error().text())));
        return;
    }
    for (const FaultRule& rule : *rules) {
        addRule(QString::fromStdString(rule.text));
    }
}

void FaultRulesPanel::saveAs() {
    const QString path =
        askForSavePath(this, {tr("Save fault rules"), {}, tr("Fault rules (*.rules)"), QStringLiteral("rules")});
    const std::string text = texts().join(u'\n').toStdString() + '\n';
    if (const auto saved = path.isEmpty() ? Result<void>() : saveFile(path.toStdString(), asBytes(text)); !saved) {
        m_messages->showMessage(StatusKind::Error, QString::fromStdString(saved.error().text()));
    }
}

QStringList FaultRulesPanel::texts() const {
    QStringList texts;
    for (int row = 0; row < m_model.rowCount(); ++row) {
        texts.append(m_model.item(row)->text());
    }
    return texts;
}

// A row is parsed as the line of that number, so that errors name it.
void FaultRulesPanel::readRules() {
    m_messages->clear();
    m_enabled.clear();
    for (int row = 0; row < m_model.rowCount(); ++row) {
        const QStandardItem& item = *m_model.item(row);
        auto rules = parseFaultRules(std::string(static_cast<std::size_t>(row), '\n') +
                                         item.text().replace(u'\n', u' ').remove(u'\r').toStdString(),
                                     m_registry);
        if (rules && !rules->empty() && !rules->front().warning.empty() && m_messages->cause().isEmpty()) {
            m_messages->showMessage(StatusKind::Warning,
                                    tr("Line %1: %2").arg(row + 1).arg(QString::fromStdString(rules->front().warning)));
        }
        if (!rules) {
            m_messages->showMessage(StatusKind::Error, QString::fromStdString(rules.error().text()),
                                    tr("This rule is not applied."));
        } else if (item.checkState() == Qt::Checked && !rules->empty()) {
            m_enabled.push_back(std::move(rules->front()));
            continue;
        }
        m_model.item(row, RuleHitsColumn)->setText({});
    }
    Q_EMIT rulesChanged();
}

void FaultRulesPanel::showHits(const std::vector<std::uint64_t>& hits) {
    for (std::size_t i = 0; i < std::min(hits.size(), m_enabled.size()); ++i) {
        m_model.item(static_cast<int>(m_enabled[i].line) - 1, RuleHitsColumn)->setText(QString::number(hits[i]));
    }
}

}  // namespace brokerscope
