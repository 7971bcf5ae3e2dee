#pragma once

#include "ui/models/base/reading_context.h"
#include "ui/pages/compose/tabs/request_tab.h"

namespace brokerscope {

// What the editors of Compose hold beside the draft.
struct EditorValues {
    std::shared_ptr<const ValueTree> editedFrame;  // null: the form is edited, not the bytes
    QString target;
    Delivery delivery;
    std::chrono::milliseconds timeout;
    std::vector<ByteBuffer> straySecrets = {};  // that the edited bytes have outside their fields
};

// The topic and the group that the example of a read names.
enum class ExampleNames : std::uint8_t {
    Recent,  // those of the last request that was sent
    Present  // those that the form has
};

// The current tab of Compose, with its request as it is being edited. It has no widgets. GUI thread.
class CurrentTab : public QObject {
    Q_OBJECT

public:
    CurrentTab(const ReadingContext& context, std::function<EditorValues()> editors);

    const SharedTab& tab() const { return m_tab; }  // null until TabController opens the first
    RequestTab* operator->() const { return m_tab.get(); }
    void setTab(SharedTab tab) { m_tab = std::move(tab); }
    DraftModel& draft() { return m_draft; }
    EditorValues editors() const { return m_editors(); }
    const ReadingContext& context() const { return m_context; }

    // Examples, versions and names come from this cluster.
    void setCluster(const ClusterView& view);
    const ClusterView& cluster() const { return m_cluster; }
    const EntityNames& names() const { return m_names; }
    int newestVersion(int apiKey) const;
    ValueDraft example(int apiKey, int version, ExampleNames names = ExampleNames::Recent);
    void rememberNames();  // the examples of reads then start from this request's topic and group

    bool isEditingBytes() const { return editors().editedFrame != nullptr; }
    bool isUntouched() const;  // the form has the unedited example
    bool isSentAsBytes() const;
    bool isRoutineStep() const;                     // an unedited step that only continues what the user has confirmed
    std::shared_ptr<const ValueTree> tree() const;  // of the frame to send; null: the draft is empty
    ByteBuffer frame() const;
    // As changeByRawBytes() of that frame. It decodes only a read whose bytes may not be what its tree shows.
    bool isWrite() const;
    // The profile that also gets the request. Empty: the tab has none, or the request is a write.
    QString secondClusterId() const;
    QString sentApiName() const;  // edited bytes and header fields may name another API than the selected one
    std::optional<ComposedRequest> composed() const;  // for a request file; nothing: there is no request
    // Equal for two states of the form that send the same request, whatever their correlation ids.
    std::string fingerprint() const;

    void showPlaceholder(const QString& text);  // in place of a response
    void showResponse(TabResponse response);

Q_SIGNALS:
    void responseChanged();
    void exampleFailed(const QString& reason);

private:
    void readNames(QString& topic, QString& group) const;  // each stays if the request has none

    ReadingContext m_context;
    std::function<EditorValues()> m_editors;
    SharedTab m_tab;
    DraftModel m_draft;
    ClusterView m_cluster;
    EntityNames m_names;
    QString m_lastTopic;
    QString m_lastGroup;
};

}  // namespace brokerscope
