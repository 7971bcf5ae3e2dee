#include "ui/pages/topics/state/broker_comparison_window.h"

#include "core/workbench/workbench.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/topics/models/topic_list_model.h"
#include "ui/pages/topics/models/topic_sources.h"
#include "ui/widgets/behaviour/first_size.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/tables/text_table.h"

#include <QProgressBar>
#include <QTableView>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

constexpr QSize kBrokerComparisonSize{1180, 520};
constexpr std::chrono::milliseconds kComparisonProgressPace{200};
constexpr std::size_t kListedDifferences = 5000;
constexpr qsizetype kListedUnanswered = 5;

}  // namespace

BrokerComparisonWindow::BrokerComparisonWindow(QWidget* parent)
    : QDialog(parent, Qt::Window)
    , m_messages(new MessageBar(this))
    , m_progress(new QProgressBar(this))
    , m_differences(new TextTable({{"object", tr("Object")},
                                   {"field", tr("Field")},
                                   {"log-value", tr("Log value")},
                                   {"log-record", tr("Log record")},
                                   {"broker-value", tr("Broker value")},
                                   {"broker-api", tr("Broker API")}},
                                  0, 0, this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    m_progress->setAccessibleName(tr("Topic reading progress"));
    QTableView* table = m_differences->makeView("differences", tr("Differences"), this);
    connect(table, &QTableView::activated, this, [this](const QModelIndex& row) {
        if (const RecordPlace& record = m_records.at(static_cast<std::size_t>(row.row())); record.offset >= 0) {
            Q_EMIT recordWanted(record.partition, record.offset);
        }
    });
    auto* layout = new QVBoxLayout(this);
    layout->addWidget(m_messages);
    layout->addWidget(m_progress);
    layout->addWidget(table, 1);
    resize(firstSize(kBrokerComparisonSize, *this));
}

void BrokerComparisonWindow::compare(Workbench& workbench, const ReadingContext& context, const ListedTopic& topic,
                                     std::shared_ptr<const ClusterSnapshot> snapshot) {
    setWindowTitle(tr("Compare %1 with brokers").arg(topic.name));
    m_messages->showMessage(StatusKind::Info, tr("Reading all of %1, then querying the brokers.").arg(topic.name),
                            tr("Differences are checked twice. Close the window to cancel."));
    const auto percent = std::make_shared<std::atomic<int>>(0);
    m_progressDue.callOnTimeout(this, [this, percent] { m_progress->setValue(*percent); });
    m_progressDue.start(kComparisonProgressPace);
    BrokerAsking asking{workbench, context.registry(), std::move(snapshot), context.limits(), {}};
    asking.survey.patience = workbench.settings().timeout;
    m_work.start(
        this,
        [asking, topic, percent, context = context.frozen()](const CancelToken& cancel) mutable {
            asking.survey.isCancelled = [cancel] { return cancel.isCancelled(); };
            return compareTopic(
                asking, internalTopicOf(context.registry(), topic.name.toStdString()),
                [&] { return topicSource(asking.workbench, context, topic, {}); },
                [&percent](int read) { *percent = read; });
        },
        [this](const Result<TopicComparison>& compared) { take(compared); });
}

void BrokerComparisonWindow::take(const Result<TopicComparison>& compared) {
    m_progressDue.stop();
    m_progress->hide();
    if (!compared) {
        m_messages->showMessage(StatusKind::Error,
                                tr("Comparison failed: %1.").arg(QString::fromStdString(compared.error().text())));
        return;
    }
    const StateComparison& found = compared->found;
    const auto said = [](const std::string& text) { return text.empty() ? tr("none") : QString::fromStdString(text); };
    for (const StateDifference& one :
         std::span(found.differences).first(std::min(found.differences.size(), kListedDifferences))) {
        m_records.push_back(one.from);
        m_differences->addTexts({said(std::string(objectKindName(one.object.kind)) + ' ' + one.object.id),
                                 QString::fromStdString(one.fact), said(one.logged),
                                 one.from.offset < 0 ? QString() : said(placeText(one.from)), said(one.told),
                                 said(one.source)});
    }
    QStringList more{tr("Loaded %1 (%2).")
                         .arg(countText(compared->records, tr("record"), tr("records")),
                              countText(compared->bytes, tr("byte"), tr("bytes")))};
    if (found.differences.size() > kListedDifferences) {
        more.append(tr("Showing the first %1; bscope offsets --diff-broker prints all.").arg(kListedDifferences));
    }
    std::ranges::transform(found.unanswered, std::back_inserter(more), said);
    m_messages->showMessage(found.differences.empty() && found.unanswered.empty() ? StatusKind::Ok
                                                                                  : StatusKind::Warning,
                            tr("%1 compared, %2.")
                                .arg(countText(found.facts, tr("field"), tr("fields")),
                                     countText(found.differences.size(), tr("difference"), tr("differences"))),
                            more.mid(0, 2 + kListedUnanswered).join(u'\n'));
}

}  // namespace brokerscope
