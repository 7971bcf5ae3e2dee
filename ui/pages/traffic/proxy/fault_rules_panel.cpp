#include "ui/pages/traffic/proxy/fault_rules_panel.h"

#include "core/base/files/input_path.h"
#include "core/base/files/output_file.h"
#include "core/groups/timeline/member_names.h"
#include "core/text/formats/assignment_text.h"
#include "ui/parts/filter_field.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/behaviour/save_path.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/tables/list_placeholder.h"
#include "ui/widgets/tables/plain_table.h"

#include <QAbstractItemView>
#include <QComboBox>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QTableView>

namespace brokerscope {
namespace {

enum RuleColumn : int { RuleTextColumn, RuleHitsColumn };

constexpr int kRuleRowsInView = 3;
constexpr int kTargetLetters = 20;

QString textOfView(std::string_view text) {
    return QString::fromUtf8(text.data(), static_cast<qsizetype>(text.size()));
}

}  // namespace

FaultRulesPanel::FaultRulesPanel(const SchemaRegistry& registry, QWidget* parent)
    : QWidget(parent)
    , m_registry(registry)
    , m_model(0, 2)
    , m_table(makePlainTable(m_model, nullptr, tr("Fault rules"), this))
    , m_messages(new MessageBar(this))
    , m_target(new QComboBox(this)) {
    m_model.setHorizontalHeaderLabels({tr("Rule"), tr("Hits")});
    growColumns(*m_table).setStretchedColumn(RuleTextColumn);
    followFont(*m_table, [this] {
        m_table->setFixedHeight(headerHeight() + kRuleRowsInView * rowHeight() + 2 * m_table->frameWidth());
    });
    m_target->addItem(tr("all clients"), QStringList{QString(), QString()});
    m_target->setAccessibleName(tr("Client of new presets"));
    m_target->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_target->setMinimumContentsLength(kTargetLetters);
    m_table->setEditTriggers(QAbstractItemView::DoubleClicked | QAbstractItemView::EditKeyPressed);
    new ListPlaceholder(*m_table, tr("No rules. Add a preset or a rule, and check it to enable it."));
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
    layout->addWidget(new QLabel(tr("for"), this));
    layout->addWidget(m_target);
    layout->addSpacing(Metrics::Margin);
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

void FaultRulesPanel::open(const QString& dataFolder) {
    m_file = RuleFile(dataFolder);
    const auto rules = m_file.load();
    if (!rules) {
        m_messages->showMessage(StatusKind::Error, QString::fromStdString(rules.error().text()));
        return;
    }
    for (const QString& rule : *rules) {
        insertRule(m_model.rowCount(), rule);
    }
}

void FaultRulesPanel::storeRules() {
    if (const auto saved = m_file.save(texts()); !saved) {
        m_messages->showMessage(StatusKind::Error,
                                tr("Cannot save the rules: %1").arg(QString::fromStdString(saved.error().text())));
    }
}

// The selected target stays, also when it has gone.
void FaultRulesPanel::setClients(const ProxyClients& clients) {
    if (m_target->view()->isVisible()) {
        return;
    }
    std::map<QStringList, QString> targets;
    for (const auto& [key, client] : clients.clients()) {
        const QString clientId = QString::fromStdString(key.clientId);
        targets[{clientId, QString()}] = QString::fromStdString(escapedName(key.clientId));
        if (!key.memberId.empty()) {
            targets[{clientId, QString::fromStdString(key.memberId)}] =
                tr("%1 in %2")
                    .arg(QString::fromStdString(escapedName(shortMemberId(key.memberId, key.clientId))),
                         QString::fromStdString(escapedName(client.group)));
        }
    }
    targets.erase({QString(), QString()});
    for (int row = m_target->count() - 1; row > 0; --row) {
        if (targets.erase(m_target->itemData(row).toStringList()) == 0 && row != m_target->currentIndex()) {
            m_target->removeItem(row);
        }
    }
    for (const auto& [ids, title] : targets) {
        m_target->addItem(title, ids);
    }
}

void FaultRulesPanel::selectClient(const QString& clientId) {
    m_target->setCurrentIndex(std::max(0, m_target->findData(QStringList{clientId, QString()})));
}

void FaultRulesPanel::addPreset(const FaultPreset& preset) {
    const QStringList ids = m_target->currentData().toStringList();
    const QString& clientId = ids.first();
    const QString& memberId = ids.last();
    QString filter;
    // Only requests to the coordinator name the member.
    if (!memberId.isEmpty() && preset.rule.starts_with("api:Heartbeat")) {
        filter = QStringLiteral("request.memberId:%1 ").arg(quotedForFilter(memberId));
    } else if (!clientId.isEmpty()) {
        filter = QStringLiteral("clientId:%1 ").arg(quotedForFilter(clientId));
    }
    addRule(filter + QStringLiteral("=> preset ") + textOfView(preset.name));
}

void FaultRulesPanel::addRule(const QString& text) {
    insertRule(m_model.rowCount(), text);
    storeRules();
}

void FaultRulesPanel::enableFirst(const QString& text, const QString& replaced) {
    m_model.removeRow(static_cast<int>(texts().indexOf(replaced)));
    m_model.removeRow(static_cast<int>(texts().indexOf(text)));
    insertRule(0, text);
    m_model.item(0)->setCheckState(Qt::Checked);
}

void FaultRulesPanel::insertRule(int row, const QString& text) {
    auto* rule = new QStandardItem(text);
    rule->setCheckable(true);
    auto* hits = new QStandardItem;
    hits->setEditable(false);
    m_model.insertRow(row, {rule, hits});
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
        insertRule(m_model.rowCount(), QString::fromStdString(rule.text));
    }
    storeRules();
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
    storeRules();
    Q_EMIT rulesChanged();
}

void FaultRulesPanel::showHits(const std::vector<std::uint64_t>& hits, const std::vector<bool>& usedUp) {
    for (std::size_t i = 0; i < std::min(hits.size(), m_enabled.size()); ++i) {
        const QString count = QString::number(hits[i]);
        m_model.item(static_cast<int>(m_enabled[i].line) - 1, RuleHitsColumn)
            ->setText(usedUp.at(i) ? tr("%1, used up").arg(count) : count);
    }
}

}  // namespace brokerscope
