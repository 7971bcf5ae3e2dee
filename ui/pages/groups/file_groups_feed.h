#pragma once

#include "core/findings/detail/saved_view.h"
#include "core/investigation/kept_groups.h"
#include "ui/models/base/reading_context.h"
#include "ui/models/groups/groups_feed.h"

#include <QStringList>

#include <memory>
#include <thread>

namespace brokerscope {

// Groups as files tell them: text logs, a capture, a recording, or segments of __consumer_offsets. They are read and
// folded in a thread of the feed's own, which ends with it. The registry must outlive it.
class FileGroupsFeed : public GroupsFeed {
    Q_OBJECT

public:
    FileGroupsFeed(const ReadingContext& context, QStringList paths, TextLogOptions logs = {},
                   QObject* parent = nullptr);
    ~FileGroupsFeed() override;

    QString name() const override;
    bool isLive() const override { return false; }
    std::int64_t nowMs() const override { return m_nowMs; }
    void start() override;
    std::shared_ptr<const ExchangeStore> exchanges() const override { return m_kept ? m_kept->exchanges() : nullptr; }
    // Before start(): these timelines are shown, and the file is read only for their evidence.
    void setSaved(std::shared_ptr<const SavedView> saved) { m_saved = std::move(saved); }
    const std::shared_ptr<const SavedView>& saved() const { return m_saved; }  // may be null
    void watch(const std::string&) override {}
    // What was read stays; finished() follows.
    void cancel() { m_cancel.cancel(); }

    const QStringList& paths() const { return m_paths; }               // at least one; together they tell one story
    const std::vector<TextLogReport>& logs() const { return m_logs; }  // once they are read
    bool isReading() const { return m_isReading; }
    bool isAnalysed() const;  // read, and its traffic findings are complete
    const FileProgress& progress() const { return m_progress; }
    // For what is behind an event; any thread.
    const std::shared_ptr<const KeptGroups>& kept() const { return m_kept; }

Q_SIGNALS:
    void progressed();

private:
    // What the thread hands over, a piece at a time.
    struct News {
        KeptGroupsPiece piece;
        SharedTimelineNews timelines;
        std::int64_t lastMs = 0;  // of the last event so far
        SharedListings rows;      // null: as before
        SharedLags lags;
        bool isLast = false;
    };

    void read(std::shared_ptr<KeptGroups> kept);
    void take(const News& news);
    void tellSource(const KeptGroupsPiece& piece);

    ReadingContext m_context;
    QStringList m_paths;
    TextLogOptions m_logOptions;
    std::vector<TextLogReport> m_logs;
    std::shared_ptr<const KeptGroups> m_kept;
    std::shared_ptr<const SavedView> m_saved;
    std::thread m_thread;
    CancelToken m_cancel;
    FileProgress m_progress;
    std::int64_t m_nowMs = 0;
    bool m_isReading = false;
    bool m_hasRows = false;
};

}  // namespace brokerscope
