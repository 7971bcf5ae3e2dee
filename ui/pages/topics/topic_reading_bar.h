#pragma once

#include "core/workbench/topics/reading_start.h"
#include "core/workbench/topics/topic_export.h"
#include "core/workbench/topics/topic_source.h"

#include <QWidget>

#include <array>
#include <optional>

class QAction;
class QLabel;
class QLineEdit;
class QMenu;
class QPushButton;

namespace brokerscope {

class ElidedLabel;
struct ListedTopic;

// The line above a topic: its name, how much was read, and where reading starts and ends. A choice applies at once.
// GUI thread.
class TopicReadingBar : public QWidget {
    Q_OBJECT

public:
    explicit TopicReadingBar(QWidget* parent = nullptr);

    void setTopic(const ListedTopic* topic);  // null: none
    void showSize(const ListedTopic* topic);  // once it is known
    void setStart(const ReadingStart& start);
    // Nothing: the offset or time that is written cannot be read, or the end is before the start. problem() says why.
    std::optional<ReadingStart> start() const;
    QString problem() const;
    // Of the reading that began at `start`. Null: nothing was begun.
    void showStatus(const TopicReadingStatus* status, const ReadingStart& start = {});
    // In place of the reading's facts and controls, while `action` is not empty.
    void showOverview(const QString& facts, const QString& action);
    // An export is being written, which may be cancelled; another one waits for its end.
    void showExporting(bool isExporting);
    const QString& facts() const;
    QPushButton& follow() const { return *m_follow; }
    QPushButton& overviewAction() const { return *m_overviewAction; }
    QAction& cancelExport() const { return *m_cancelExport; }

Q_SIGNALS:
    void readWanted();
    void pauseWanted();
    void cancelWanted();
    void exportWanted(brokerscope::TopicExportForm form);
    void exportCancelWanted();

private:
    void addChoices();
    void addButtons();
    void fillMenu();
    void addPartitions(QMenu& menu);
    void addEnds(QMenu& menu);
    void chooseFrom(FetchFrom from);
    void narrow(ReadingEnd::Kind end, bool isLatest);
    void setFollowing(bool isFollowing);
    void showPlace();
    void showFacts();

    ElidedLabel* m_name = nullptr;
    ElidedLabel* m_facts = nullptr;
    QPushButton* m_from = nullptr;
    QLineEdit* m_value = nullptr;  // offset or time
    QLabel* m_endLabel = nullptr;
    QLineEdit* m_endValue = nullptr;
    QPushButton* m_follow = nullptr;
    QPushButton* m_export = nullptr;
    QPushButton* m_overviewAction = nullptr;
    QString m_size;          // of the topic
    QString m_readingFacts;  // empty: nothing was begun
    QString m_overviewFacts;
    std::array<QAction*, 2> m_exports{};  // that begin one
    QAction* m_cancelExport = nullptr;
    std::vector<int> m_partitions;
    std::optional<std::int32_t> m_partition;
    FetchFrom m_position = FetchFrom::Beginning;
    FetchFrom m_firstPosition = FetchFrom::Beginning;  // of this topic
    ReadingEnd::Kind m_end = ReadingEnd::Kind::None;
    bool m_isLatest = false;
    bool m_isPaused = false;
    bool m_isLive = false;  // of the cluster, which has more records later
    bool m_isReading = false;
    bool m_hasRecords = false;
};

}  // namespace brokerscope
