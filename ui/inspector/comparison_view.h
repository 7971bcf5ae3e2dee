#pragma once

#include "core/base/bytes.h"
#include "ui/models/base/pool_work.h"
#include "ui/style/cluster_label.h"

#include <QFrame>

#include <array>
#include <memory>

class QPushButton;
class QSplitter;
class QStackedWidget;
class QTreeView;

namespace brokerscope {

class ComparedBytes;
class ComparisonModel;
class ComparisonTree;
class EmptyPage;
class OpenDocument;
class TitleBar;
struct ComparisonRows;

// One side of a comparison.
struct ComparedMessage {
    QString title;  // "tiny, frame 9"
    std::shared_ptr<OpenDocument> document;
    ClusterLabel cluster = {};  // between two clusters, their addresses and broker ids are expected to differ
    bool isEditedCopy = false;  // of the left side: its ids and times are real differences
};

// The differences between two messages, beside the bytes of both. A row marks its bytes on both sides, and a byte
// selects its row. Secrets are shown if the documents show them. Comparing runs on a thread of the pool, as a job of
// the window. GUI thread.
class ComparisonView : public QFrame {
    Q_OBJECT

public:
    explicit ComparisonView(QWidget* parent = nullptr);

    // The documents must not be null.
    void compare(ComparedMessage left, ComparedMessage right);
    // In place of a comparison: why there is none. May be empty.
    void showNote(const QString& note);
    bool isComparing() const { return m_work.isRunning(); }

    TitleBar& bar() const { return *m_bar; }  // its heading is "12 differences"
    ComparisonModel& model() const { return *m_model; }
    QTreeView& tree() const;
    ComparedBytes& left() const { return *m_bytes[0]; }
    ComparedBytes& right() const { return *m_bytes[1]; }
    // Selects the next real difference, around the end; or the one before.
    void step(bool backwards);
    // The differences alone, where room is short: `inPlace` stands in their title for the bytes, and is taken over.
    void hideBytes(QWidget* inPlace);
    void setReportedSide(std::size_t side) { m_reportedSide = side; }  // 0: left, 1: right

Q_SIGNALS:
    void pathHovered(const QString& text);
    void compared();  // the rows are shown
    // The bytes of the selected row in the reported side; of a compressed record, those of its batch's records.
    void bytesSelected(const brokerscope::ByteSpan& span);

private:
    bool areClusters() const { return m_messages[0].cluster.profileId != m_messages[1].cluster.profileId; }
    void start();
    void showRows(const std::shared_ptr<const ComparisonRows>& rows);
    void showSummary();
    void followSecrets();
    void markCurrentRow();
    void selectByte(std::size_t side, BufferId buffer, std::uint64_t offset);

    LatestWork m_work;
    std::size_t m_reportedSide = 1;
    std::array<ComparedMessage, 2> m_messages;
    ComparisonModel* m_model;
    ComparisonTree* m_tree;
    TitleBar* m_bar;
    QPushButton* m_showEqual;
    QStackedWidget* m_pages;
    EmptyPage* m_note;
    QSplitter* m_sides;
    std::array<ComparedBytes*, 2> m_bytes;
};

}  // namespace brokerscope
