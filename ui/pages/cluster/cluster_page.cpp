#include "ui/pages/cluster/cluster_page.h"

#include "core/workbench/client_settings.h"
#include "ui/models/base/pool_work.h"
#include "ui/pages/cluster/attention_panel.h"
#include "ui/pages/cluster/broker_table_model.h"
#include "ui/pages/cluster/connection_story.h"
#include "ui/pages/cluster/matrix_delegate.h"
#include "ui/pages/cluster/scenario_panel.h"
#include "ui/pages/cluster/start_page.h"
#include "ui/parts/diagnosis_dialog.h"
#include "ui/parts/exchanges/titled_panel.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/behaviour/kept_sizes.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/search_field.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/tables/plain_table.h"
#include "ui/widgets/tables/text_table.h"

#include <QEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QSortFilterProxyModel>
#include <QSplitter>
#include <QStackedWidget>
#include <QTimer>
#include <QVBoxLayout>

#include <algorithm>

namespace brokerscope {

namespace {

constexpr int kAddressWidth = 360;
constexpr int kStartWidth = 1020;
const QString kUsualAddress = QStringLiteral("localhost:9092");
constexpr int kApiFilterWidth = 220;
constexpr int kFactsWidth = 590;
constexpr int kMatrixWidth = 560;
constexpr int kScenariosView = 1;
constexpr int kMostRows = 9;  // of a table that is as high as its rows
constexpr int kMinRows = 2;   // of a table that gives way to another

enum StoryRole : int { StoryStepRole = Qt::UserRole + 1 };

bool hasVersions(const std::shared_ptr<const BrokerVersions>& broker) {
    return !broker->failure;
}

}  // namespace

ClusterPage::ClusterPage(Workbench& workbench, const ReadingContext& reading, QWidget* parent)
    : QWidget(parent)
    , m_workbench(workbench)
    , m_registry(reading.registry())
    , m_reading(reading)
    , m_brokers(new BrokerTableModel(this))
    , m_matrix(new VersionMatrixModel(m_registry, this))
    , m_matrixFilter(new QSortFilterProxyModel(this))
    , m_story(new TextTable({{"step", tr("Step")}, {"result", tr("Result")}, {"time", tr("Time")}}, 2, 3, this))
    , m_features(new TextTable({{"feature", tr("Feature")},
                                {"finalized", tr("Finalized")},
                                {"supported", tr("Supported")},
                                {"level", tr("Level")}},
                               1, 3, this))
    , m_messages(new MessageBar(this))
    , m_columns(new QSplitter(Qt::Horizontal, this))
    , m_stack(new QStackedWidget(this)) {
    m_attention = new AttentionPanel(this);
    m_columns->addWidget(makeFacts());
    m_columns->addWidget(makeMatrix());
    m_columns->setChildrenCollapsible(false);
    m_columns->setHandleWidth(Metrics::Spacing);
    m_columns->setStretchFactor(0, kFactsWidth);
    m_columns->setStretchFactor(1, kMatrixWidth);
    keepSizes(*m_columns, "cluster/columns");
    m_columns->setSizes({kFactsWidth, kMatrixWidth});
    m_heading = makeStartHeading(this);
    m_start = new StartPage(this);
    m_stack->addWidget(m_start);
    m_stack->addWidget(m_columns);
    m_views = new SegmentedControl({tr("Overview"), tr("Compare with Kafka")}, this);
    m_views->setAccessibleName(tr("Cluster view"));
    connect(m_views, &SegmentedControl::currentIndexChanged, this,
            [this] { showStart(m_stack->currentWidget() == m_start); });

    auto* layout = new QVBoxLayout(this);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_heading);
    layout->addWidget(makeAddressBar());
    layout->addWidget(m_messages);
    layout->addWidget(m_views, 0, Qt::AlignLeft);
    layout->addWidget(m_attention);
    layout->addWidget(m_stack, 1);
    m_seconds = new QTimer(this);
    m_seconds->setInterval(std::chrono::seconds(1));
    connect(m_seconds, &QTimer::timeout, this, &ClusterPage::showConnecting);
    setState(ClusterState::Disconnected, {});
}

QWidget* ClusterPage::clusterView() {
    if (m_views->currentIndex() != kScenariosView) {
        return m_columns;
    }
    if (m_scenarios == nullptr) {
        m_scenarios = new ScenarioPanel(m_workbench, m_reading, this);
        m_stack->addWidget(m_scenarios);
        connect(m_scenarios, &ScenarioPanel::leftoversFound, this,
                [this](const QString& message) { m_messages->showMessage(StatusKind::Warning, message); });
        connect(&m_workbench, &Workbench::aboutToLeaveCluster, m_scenarios, &ScenarioPanel::leaveCluster);
    }
    return m_scenarios;
}

void ClusterPage::showScenarios() {
    m_views->setCurrentIndex(kScenariosView);
}

// The start page is a centred column; a cluster takes the whole width.
void ClusterPage::showStart(bool shown) {
    m_stack->setCurrentWidget(shown ? m_start : clusterView());
    m_heading->setVisible(shown);
    m_views->setVisible(!shown);
    m_attention->setVisible(m_stack->currentWidget() == m_columns);
    if (shown) {
        m_address->parentWidget()->show();
    }
    const int side = shown ? std::max(Metrics::Margin, (width() - scaledToFont(kStartWidth)) / 2) : Metrics::Margin;
    // Margins count towards the minimum width, which must not follow the width itself.
    layout()->setSizeConstraint(QLayout::SetNoConstraint);
    setMinimumWidth(kAddressWidth);
    layout()->setContentsMargins(side, shown ? height() / 10 : Metrics::Spacing, side, Metrics::Margin);
}

bool ClusterPage::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_facts && event->type() == QEvent::Resize) {
        fitFacts();
    }
    return QWidget::eventFilter(watched, event);
}

void ClusterPage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    showStart(m_stack->currentWidget() == m_start);
}

QWidget* ClusterPage::makeAddressBar() {
    auto* bar = new QWidget(this);
    m_address = new QLineEdit(bar);
    m_address->setPlaceholderText(tr("Bootstrap servers (host:port, …)"));
    m_address->setAccessibleName(tr("Bootstrap servers"));
    m_address->setObjectName(QStringLiteral("address"));
    followFontWidth(*m_address, kAddressWidth);
    m_connect = new QPushButton(icon(QStringLiteral("connect"), IconRole::OnAccent), tr("Connect"), bar);
    m_connect->setDefault(true);
    m_disconnect = new QPushButton(icon(QStringLiteral("disconnect")), tr("Disconnect"), bar);
    const auto request = [this] {
        if (m_address->text().trimmed().isEmpty()) {
            focusAddress();
        } else {
            Q_EMIT connectRequested(m_address->text().trimmed());
        }
    };
    connect(m_address, &QLineEdit::returnPressed, this, request);
    connect(m_connect, &QPushButton::clicked, this, request);
    connect(m_disconnect, &QPushButton::clicked, this, &ClusterPage::disconnectRequested);
    auto* layout = new QHBoxLayout(bar);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_address);
    layout->addWidget(m_connect);
    layout->addWidget(m_disconnect);
    m_diagnose = new QPushButton(tr("Diagnose…"), bar);
    m_diagnose->setToolTip(tr("Connect step by step: DNS, TCP, TLS, SASL, Metadata and each broker"));
    connect(m_diagnose, &QPushButton::clicked, this, &ClusterPage::diagnose);
    layout->addWidget(m_diagnose);
    auto* profiles = new QPushButton(tr("Profiles…"), bar);
    profiles->setToolTip(tr("Saved connections, with TLS and SASL settings"));
    connect(profiles, &QPushButton::clicked, this, &ClusterPage::profilesRequested);
    layout->addWidget(profiles);
    layout->addStretch(1);
    return bar;
}

QWidget* ClusterPage::makeFacts() {
    QTableView* brokers = makePlainTable(*m_brokers, "brokers", tr("Brokers"), this);
    growColumns(*brokers).setStretchedColumn(BrokerTableModel::RoleColumn);
    m_storyTable = m_story->makeView("connection-steps", tr("Connection steps"), this);
    connect(m_storyTable, &QTableView::activated, this, [this](const QModelIndex& index) {
        const auto exchange = index.siblingAtColumn(0).data(StoryStepRole).value<std::shared_ptr<const Exchange>>();
        if (exchange) {
            Q_EMIT exchangeWanted(exchange);
        }
    });
    m_featureTable = m_features->makeView("features", tr("Features"), this);
    m_brokerPanel = new TitledPanel(tr("Brokers"), brokers, this);
    auto* story = new TitledPanel(tr("Connection"), m_storyTable, this);
    story->setRemark(tr("Double-click a step to open it in Traffic"));
    auto* diagnosis = new QPushButton(tr("Diagnose…"), story);
    connect(diagnosis, &QPushButton::clicked, this, &ClusterPage::diagnose);
    story->addToTitle(diagnosis);
    m_featurePanel = new TitledPanel(tr("Features"), m_featureTable, this);
    m_facts = new QSplitter(Qt::Vertical, this);
    for (TitledPanel* panel : {m_brokerPanel, story, m_featurePanel}) {
        m_facts->addWidget(panel);
    }
    m_facts->setChildrenCollapsible(false);
    m_facts->setHandleWidth(Metrics::Spacing);
    m_facts->setStretchFactor(m_facts->indexOf(m_featurePanel), 1);
    keepSizes(*m_facts, "cluster/facts");
    connect(m_facts, &QSplitter::splitterMoved, this, [this] { m_isFitting = false; });
    m_facts->installEventFilter(this);
    return m_facts;
}

QWidget* ClusterPage::makeMatrix() {
    m_matrixFilter->setSourceModel(m_matrix);
    m_matrixFilter->setFilterKeyColumn(-1);
    m_matrixFilter->setFilterCaseSensitivity(Qt::CaseInsensitive);
    QTableView* table = makePlainTable(*m_matrixFilter, "api-versions-by-broker", tr("API versions by broker"), this);
    table->setItemDelegate(new MatrixDelegate(table));
    growColumns(*table);
    connect(table, &QTableView::activated, this, [this](const QModelIndex& index) {
        Q_EMIT composeWanted(index.data(VersionMatrixModel::ApiKeyRole).toInt());
    });
    auto* filter = new SearchField(tr("Filter APIs"), this);
    followFontWidth(*filter, kApiFilterWidth);
    connect(filter, &QLineEdit::textChanged, m_matrixFilter, &QSortFilterProxyModel::setFilterFixedString);
    m_matrixPanel = new TitledPanel(tr("API versions"), table, this);
    m_matrixPanel->addToTitle(filter);
    return m_matrixPanel;
}

void ClusterPage::setState(ClusterState state, const QString& sentence) {
    // The button that is pressed to cancel goes away: what is typed next is an address.
    if (m_disconnect->hasFocus() && state == ClusterState::Disconnected) {
        m_address->setFocus(Qt::OtherFocusReason);
    }
    const bool known = m_view.snapshot != nullptr;
    showStart(!known || state == ClusterState::Disconnected);
    m_disconnect->setVisible(state == ClusterState::Connected || state == ClusterState::Connecting);
    m_diagnose->setVisible(state == ClusterState::Failed);
    m_disconnect->setText(state == ClusterState::Connecting ? tr("Cancel") : tr("Disconnect"));
    state == ClusterState::Connecting ? m_seconds->start() : m_seconds->stop();
    if (state == ClusterState::Failed) {
        if (isVisible()) {
            m_address->setFocus(Qt::OtherFocusReason);
        }
        m_messages->showMessage(StatusKind::Error, sentence,
                                tr("Diagnose shows which step fails. Set TLS and SASL under Profiles."));
    } else if (state == ClusterState::Connecting) {
        showConnecting();
    } else {
        m_messages->clear();
    }
}

void ClusterPage::showMalformedVersions(const std::shared_ptr<const Exchange>& exchange, const QString& advice) {
    m_messages->setNextStep(advice.isEmpty() ? tr("Check how the broker encodes ApiVersions.") : advice);
    connect(m_messages->addAction(tr("Show bytes")), &QPushButton::clicked, this,
            [this, exchange] { Q_EMIT exchangeWanted(exchange); });
}

void ClusterPage::diagnose() {
    (new DiagnosisDialog(m_workbench.settings(), this))->open();
}

void ClusterPage::showUnreadableAddress(const QString& sentence, bool isOfAddress) {
    m_messages->showMessage(
        StatusKind::Error, sentence,
        isOfAddress ? tr("Enter host:port, such as %1. Separate several with commas.").arg(kUsualAddress) : QString());
    m_address->parentWidget()->show();
    m_address->setFocus(Qt::OtherFocusReason);
}

// How long it has taken says whether to wait on.
void ClusterPage::showConnecting() {
    const qint64 seconds = m_connecting.isValid() ? m_connecting.elapsed() / 1000 : 0;
    if (seconds == 0) {
        m_messages->showMessage(StatusKind::Info, tr("Connecting to %1…").arg(m_connectingTo));
    } else {
        m_messages->setCause(tr("Connecting to %1… %2 s").arg(m_connectingTo).arg(seconds));
    }
}

void ClusterPage::beginConnecting(const QString& bootstrap) {
    m_story->setRowCount(0);
    m_connectingTo = bootstrap;
    m_connecting.start();
    m_storyBegin = static_cast<ExchangeId>(m_workbench.exchanges()->status().appended);
}

void ClusterPage::setCluster(const ClusterView& view) {
    m_view = view;
    m_brokers->setSnapshot(view.snapshot);
    showStart(view.snapshot == nullptr);
    if (view.snapshot) {
        m_brokerPanel->setRemark(view.snapshot->clusterId.empty()
                                     ? QString()
                                     : tr("cluster %1").arg(QString::fromStdString(view.snapshot->clusterId)));
    }
    if (view.metadataFailure != nullptr) {
        m_storyBegin = static_cast<ExchangeId>(m_workbench.exchanges()->status().appended);
    }
    // Later snapshots are from refreshes, which are no part of connecting.
    if (!view.snapshot || m_story->rowCount() == 0) {
        showStory();
        if (view.snapshot && m_address->parentWidget()->isAncestorOf(window()->focusWidget())) {
            m_attention->table().setFocus(Qt::OtherFocusReason);
        }
        m_address->parentWidget()->setVisible(!view.snapshot);
    }
    showFeatures();
    fitFacts();
    if (view.versions && view.snapshot) {
        showMatrix({view.versions});
        askVersions();
    } else {
        showMatrix({});
    }
}

// Brokers and then steps get the height of their rows, the features what is left; until the user wants it otherwise.
void ClusterPage::fitFacts() {
    if (!m_isFitting) {
        return;
    }
    const auto heightOf = [this](int rows) {
        constexpr int kBorders = 4;
        return m_brokerPanel->titleHeight() + headerHeight() + std::clamp(rows, 1, kMostRows) * rowHeight() + kBorders;
    };
    const int available = m_facts->height() - (m_facts->count() - 1) * m_facts->handleWidth();
    const int minHeight = heightOf(kMinRows);
    const int brokers = std::min(heightOf(m_brokers->rowCount()), std::max(minHeight, available - 2 * minHeight));
    const int story = std::min(heightOf(m_story->rowCount()), std::max(minHeight, available - brokers - minHeight));
    m_facts->setSizes({brokers, story, std::max(minHeight, available - brokers - story)});
}

void ClusterPage::askVersions() {
    whenDone(
        m_workbench.brokerVersions(), this,
        [this, asked = m_view.snapshot](const Result<std::vector<std::shared_ptr<const BrokerVersions>>>& versions) {
            // If no broker can be reached, the bootstrap server's versions stay.
            if (versions && std::ranges::any_of(*versions, hasVersions) && asked == m_view.snapshot) {
                showMatrix(*versions);
            }
        });
}

void ClusterPage::showMatrix(VersionMatrixModel::Brokers brokers) {
    const auto first = std::ranges::find_if(brokers, hasVersions) - brokers.begin();
    const bool any = first < std::ssize(brokers);
    m_matrix->setBrokers(std::move(brokers));
    m_matrixPanel->setRemark(
        any ? tr("%1 of %2 supported").arg(m_matrix->usableCount(static_cast<int>(first))).arg(m_matrix->rowCount())
            : QString());
}

void ClusterPage::showStory() {
    m_story->setRowCount(0);
    if (!m_view.snapshot) {
        return;
    }
    const ClusterSettings settings = m_workbench.settings();
    const std::optional<TlsSettings>& tls = securityOf(settings).tls;
    for (const StoryStep& step :
         connectionStory(m_registry, *m_workbench.exchanges(), m_view, m_storyBegin, tls ? &*tls : nullptr)) {
        m_story->addTexts({step.what, step.result, step.time});
        QStandardItem* what = m_story->item(m_story->rowCount() - 1);
        what->setData(QVariant::fromValue(step.exchange), StoryStepRole);
        if (step.isProblem) {
            what->setIcon(icon(QStringLiteral("warning"), IconRole::Warning));
        }
    }
}

void ClusterPage::showFeatures() {
    m_features->setRowCount(0);
    if (!m_view.versions) {
        return;
    }
    const BrokerVersions& versions = *m_view.versions;
    for (const BrokerFeature& feature : versions.features) {
        const auto level =
            feature.finalized ? m_registry.featureLevelName(feature.name, *feature.finalized) : std::nullopt;
        m_features->addTexts(
            {QString::fromStdString(feature.name), feature.finalized ? QString::number(*feature.finalized) : tr("no"),
             feature.supported.isEmpty() ? tr("not reported") : QString::fromStdString(feature.supported.toString()),
             level ? QString::fromStdString(*level) : QString()});
    }
    QString remark =
        versions.finalizedFeaturesEpoch >= 0 ? tr("epoch %1").arg(versions.finalizedFeaturesEpoch) : QString();
    if (!versions.featuresComplete) {
        const QString incomplete = tr("incomplete at this ApiVersions version");
        remark = remark.isEmpty() ? incomplete : QStringLiteral("%1 · %2").arg(remark, incomplete);
    }
    m_featurePanel->setRemark(remark);
}

void ClusterPage::setAddress(const QString& bootstrap) {
    m_address->setText(bootstrap);
}

void ClusterPage::focusAddress() {
    m_address->parentWidget()->show();
    m_address->setFocus(Qt::ShortcutFocusReason);
    m_address->selectAll();
}

}  // namespace brokerscope
