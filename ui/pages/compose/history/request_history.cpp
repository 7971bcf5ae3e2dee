#include "ui/pages/compose/history/request_history.h"

#include "core/exchange/recording/used_topic_names.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/value_format.h"

namespace brokerscope {

RequestHistory::RequestHistory(const ReadingContext& context, std::shared_ptr<const ExchangeStore> store,
                               QObject* parent)
    : QObject(parent), m_context(context), m_store(std::move(store)) {}

RequestHistory::~RequestHistory() {
    takeNew();
    m_feed.reset();
}

void RequestHistory::open(const QString& path, const QString& formerPath) {
    if (m_file || m_isOpening || path.isEmpty()) {
        return;
    }
    m_path = path;
    m_formerPath = formerPath;
    m_isOpening = true;
    m_failure.clear();
    whenDone(openHistory(path.toStdString(), m_context.registry(), m_context.limits(), formerPath.toStdString()), this,
             [this](const OpenedHistory& opened) {
                 m_isOpening = false;
                 if (opened) {
                     feed(*opened);
                 } else {
                     m_failure = QString::fromStdString(opened.error().text());
                 }
                 Q_EMIT changed();
             });
}

void RequestHistory::feed(const std::shared_ptr<ExchangeHistory>& file) {
    m_file = file;
    if (const std::optional<Error> error = file->status().error) {
        m_failure = QString::fromStdString(error->text());
    }
    // Many are told as one.
    m_feed = std::make_unique<HistoryFeed>(m_file, ExchangeQueueLimits{}, [this] {
        if (!m_isTelling.exchange(true)) {
            QMetaObject::invokeMethod(
                this,
                [this] {
                    m_isTelling = false;
                    Q_EMIT changed();
                },
                Qt::QueuedConnection);
        }
    });
    takeNew();
}

void RequestHistory::takeNew() {
    if (!m_feed) {
        return;
    }
    for (auto& exchange : m_store->since(m_fed)) {
        m_fed = exchange->id;
        m_feed->record(std::move(exchange));
    }
}

RequestHistory::Loader RequestHistory::loader() const {
    return [file = std::weak_ptr(m_file), names = m_topicNames](HistoryId id) {
        const auto history = file.lock();
        auto loaded = history != nullptr ? history->load(id) : failure(MessageId::Other, {"the history is closed"});
        return std::move(loaded).transform([&names](RecordedExchange recorded) {
            Exchange& exchange = recorded.exchange;
            useNamesIfNoneStored(exchange, names);
            exchange.isRequestMasked = recorded.isRequestMasked;
            exchange.isResponseMasked = recorded.isResponseMasked;
            return std::make_shared<const Exchange>(std::move(exchange));
        });
    };
}

bool RequestHistory::learnTopicNames(const ClusterSnapshot& cluster) {
    const std::size_t known = m_topicNames->size();
    for (const TopicInfo& topic : cluster.topics) {
        m_topicNames->learn(topic.id, topic.name);
    }
    return m_topicNames->size() > known;
}

QString RequestHistory::problem() const {
    const std::uint64_t lost = m_feed ? m_feed->lost() : 0;
    if (lost == 0) {
        return m_failure;
    }
    const std::optional<Error> error = m_feed->firstError();
    const QString count = countText(lost, tr("request was"), tr("requests were"));
    return error ? tr("%1 not saved: %2").arg(count, QString::fromStdString(error->text()))
                 : tr("%1 not saved: requests arrived faster than they could be written.").arg(count);
}

}  // namespace brokerscope
