#pragma once

#include "core/workbench/topics/topic_export.h"
#include "ui/pages/topics/topic_links.h"

#include <QWidget>

class QSplitter;
class QTimer;

namespace brokerscope {

class EmptyPage;
class TopicExporter;

// The records of a topic, of the cluster, of files or of a capture: internal ones decoded, all others as their
// producers wrote them. Reading goes on beside the window; what was read stays when it is cancelled. GUI thread;
// workbench and registry must outlive it and the work of the pool.
class TopicsPage : public QWidget {
    Q_OBJECT

public:
    TopicsPage(Workbench& workbench, const ReadingContext& context, QWidget* parent = nullptr);

    // Whoever the window is connected to; no snapshot: nobody. What is read of another cluster ends.
    void setCluster(const ClusterView& view);
    // A partition's folder, a log directory, a segment, a packet capture or a recording; its topics are added to the
    // list.
    void open(const QString& path);
    void showCluster();
    void showFiles(const QString& name, const QStringList& paths,
                   const QString& note = {});  // in place of the cluster's topics
    // Reads the sizes again, and a cluster's topic from the same start unless it is being followed.
    void reload();
    void togglePause() { m_feed->togglePause(); }
    void compareWithBrokers();  // the chosen topic, in a window of its own
    void cancel();
    void wantGroup();  // that the chosen record is about
    void focusFilter();
    // The records that are shown, to a file; saved() follows.
    void saveAs(TopicExportForm form, const QString& path);

    bool hasReading() const { return m_feed->hasReading(); }  // going on or over
    bool isReading() const { return m_feed->isReading(); }
    RecordLoader& loader() const { return *m_loader; }
    TopicLinks& links() const { return *m_links; }
    TopicPicker& picker() const { return *m_picker; }
    TopicReadingBar& bar() const { return *m_bar; }
    TopicTabs& tabs() const { return *m_tabs; }
    TopicRowsView& rows() const { return *m_rows; }
    TopicRecordPanel& detail() const { return *m_detail; }
    MessageBar& messages() const { return *m_messages; }

Q_SIGNALS:
    void groupWanted(const QString& group);
    void connectWanted();
    void schemaReloadRequested();
    void boundsChanged(const QString& text);  // of the selected partition; empty while the page is hidden
    void saved(bool isGood);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    QWidget* makeRecordSide();
    void connectParts();
    void followConnection();
    void showTopic();
    void readNewest();
    void showTab();
    void connectTabs();
    void connectRecords();
    void showState();
    void showBounds();
    void showStatus();
    void updateShown();

    Workbench& m_workbench;
    ReadingContext m_context;
    TopicsOrigin m_origin;
    std::unique_ptr<RecordFeed> m_feed;
    TopicDirectory* m_directory = nullptr;
    TopicExporter* m_exporter = nullptr;
    TopicOpener* m_opener = nullptr;
    RecordLoader* m_loader = nullptr;
    TopicLinks* m_links = nullptr;
    TopicPicker* m_picker = nullptr;
    TopicReadingBar* m_bar = nullptr;
    TopicTabs* m_tabs = nullptr;
    QTimer* m_settled = nullptr;  // the selection of a topic
    TopicMessageBar* m_messages = nullptr;
    TopicRowsView* m_rows = nullptr;
    TopicRecordPanel* m_detail = nullptr;
    EmptyPage* m_nothingRead = nullptr;  // in place of the records
    EmptyPage* m_empty = nullptr;        // in place of the page
    QSplitter* m_columns = nullptr;
    QSplitter* m_parts = nullptr;
    QString m_bounds;
    QString m_cluster;                                    // the id, or else the address, of the last one
    std::shared_ptr<const ClusterIdentity> m_connection;  // each connect has its own
};

}  // namespace brokerscope
