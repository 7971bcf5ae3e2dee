#pragma once

#include "core/workbench/workbench.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace brokerscope {

class ElidedLabel;
struct VersionStory;
class SegmentedControl;
class StepRow;
class TargetBox;
class VersionSlider;

// The top of the Compose page: which API at which version, for whom, and the Send button. GUI thread.
class ComposeHeader : public QWidget {
    Q_OBJECT

public:
    enum class SendState { Ready, Problems, InFlight };

    explicit ComposeHeader(const SchemaRegistry& registry, QWidget* parent = nullptr);

    void setApi(int apiKey, int version);
    void setResponse(bool isResponse);         // a response has "Use in the proxy" in place of the target and Send
    void setCluster(const ClusterView& view);  // without versions: not connected
    void setClusterName(const QString& name);  // that requests go to; empty: none
    void setSendState(SendState state);
    void setOverrideCount(std::size_t count);
    int version() const;
    void setVersion(int version);
    // What the edited bytes ask for in place of the form; nothing: no bytes are edited, or they say nothing.
    void setBytesFacts(std::optional<std::int16_t> apiKey, std::optional<std::int16_t> version);
    // Describes the API and the version in the tooltip. `apiKey` is that of the bytes to send.
    void showFacts(int apiKey, const VersionStory& story);
    // A question about this request is open elsewhere, whose button is the one to press; until that question ends, or
    // another one has begun. The button is not looked into.
    void beginQuestion(const QObject* button);
    void endQuestion(const QObject* button);
    StepRow& steps() const { return *m_steps; }
    void addTools(QWidget& tools);  // before Send
    QPushButton& sendButton() const { return *m_send; }
    TargetBox& target() const { return *m_target; }
    SegmentedControl& sideSwitch() const { return *m_side; }
    QPushButton& proxyButton() const { return *m_proxy; }

Q_SIGNALS:
    void versionChosen(int version);
    void sideChosen(bool isResponse);
    void sendRequested();
    void cancelRequested();
    void overridesClicked();

private:
    void setUpSend();
    void setUpSides();
    void updateSlider();
    void updateVersion();
    void updateTitle();

    const SchemaRegistry& m_registry;
    ClusterView m_view;
    int m_apiKey = -1;
    const QObject* m_question = nullptr;  // its button; null: none is open
    std::optional<int> m_bytesApi;        // while bytes are edited
    std::optional<int> m_bytesVersion;
    SendState m_state = SendState::Ready;
    ElidedLabel* m_title = nullptr;
    VersionSlider* m_slider = nullptr;
    QLabel* m_version = nullptr;
    SegmentedControl* m_side = nullptr;
    QPushButton* m_proxy = nullptr;
    TargetBox* m_target = nullptr;
    StepRow* m_steps = nullptr;
    QPushButton* m_overrides = nullptr;
    QPushButton* m_send = nullptr;
    QPushButton* m_cancel = nullptr;
    QString m_clusterName;
};

}  // namespace brokerscope
