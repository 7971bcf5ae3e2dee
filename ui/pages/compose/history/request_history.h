#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/exchange/exchange_store.h"
#include "core/exchange/recording/history_feed.h"
#include "core/exchange/topic_names.h"
#include "core/workbench/recordings/history_opening.h"
#include "ui/models/base/reading_context.h"

#include <QObject>
#include <QString>

#include <atomic>
#include <memory>

namespace brokerscope {

// What was sent, kept in a file from one run of the program to the next: opened in the background, and fed with what a
// store has and gets. GUI thread. The registry must outlive it and the work of the pool.
class RequestHistory : public QObject {
    Q_OBJECT

public:
    RequestHistory(const ReadingContext& context, std::shared_ptr<const ExchangeStore> store,
                   QObject* parent = nullptr);
    // Waits until what the store had is in the file.
    ~RequestHistory() override;

    // Does nothing while one is open. What comes of it: changed(). `formerPath`: see openHistory().
    void open(const QString& path, const QString& formerPath = {});
    void retryOpening() { open(m_path, m_formerPath); }
    void takeNew();                                                          // the store has new exchanges
    const std::shared_ptr<ExchangeHistory>& file() const { return m_file; }  // null: none is open
    const QString& path() const { return m_path; }                           // empty: none was asked for
    // Reads an exchange of the open file, with its topic names and whether it is masked. For any thread.
    using Loader = std::function<Result<std::shared_ptr<const Exchange>>(HistoryId id)>;
    Loader loader() const;
    // Of the clusters that were connected in this run, for exchanges that were stored without names.
    std::shared_ptr<const TopicNames> topicNames() const { return m_topicNames; }
    bool learnTopicNames(const ClusterSnapshot& cluster);  // false: none was new
    bool isOpening() const { return m_isOpening; }
    // Why something is not kept, as a sentence; empty: all is.
    QString problem() const;

Q_SIGNALS:
    void changed();  // the list, or the problem

private:
    void feed(const std::shared_ptr<ExchangeHistory>& file);

    ReadingContext m_context;
    std::shared_ptr<const ExchangeStore> m_store;
    std::shared_ptr<TopicNames> m_topicNames = std::make_shared<TopicNames>();
    QString m_path;
    QString m_formerPath;
    QString m_failure;  // to open it, or to move other files into it
    bool m_isOpening = false;
    ExchangeId m_fed = ExchangeId::None;  // the last one that was handed over
    std::atomic<bool> m_isTelling = false;
    std::shared_ptr<ExchangeHistory> m_file;
    std::unique_ptr<HistoryFeed> m_feed;  // the last: its thread uses the others
};

}  // namespace brokerscope
