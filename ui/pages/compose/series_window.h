#pragma once

#include "core/requests/files/composed_request.h"
#include "core/workbench/collections/request_series.h"
#include "core/workbench/workbench.h"
#include "ui/models/base/entity_names.h"
#include "ui/models/base/reading_context.h"

#include <QWidget>

#include <functional>

class QHBoxLayout;
class QPushButton;

namespace brokerscope {

class ElidedLabel;
class MessageBar;
class PreviewPane;
struct PreviewSource;

// What is sent more than once: a copy of the form, as it was when that was asked for.
struct SeriesRequest {
    ComposedRequest request;
    RequestTarget target;
    std::chrono::milliseconds timeout{0};
    VersionRange versions;  // that both sides know
    QString name;           // of the API
    ClusterView cluster;
    std::function<bool()> isCurrent;    // Compose still shows this request
    std::function<void()> reload = {};  // opens the window again with the one that it shows
    EntityNames names = {};
    std::vector<ByteBuffer> straySecrets = {};
};

// A window that sends one request several times: title, Send and Stop, and the question before what changes the
// cluster. Closing it stops. GUI thread. Workbench and registry must outlive it.
class SeriesWindow : public QWidget {
    Q_OBJECT

public:
    // Stops what runs, forgets its results and shows the window.
    void open(SeriesRequest request);
    void startOrStop();
    bool isRunning() const { return m_series.isRunning(); }
    MessageBar& messages() const { return *m_messages; }

protected:
    SeriesWindow(Workbench& workbench, const ReadingContext& context, QWidget* parent);

    void addControl(const QString& caption, QWidget* control);  // before the button
    void setContent(QWidget* content);
    void setProgress(const QString& text);
    const SeriesRequest& wanted() const { return m_wanted; }
    const ReadingContext& context() const { return m_context; }
    SendRequest requestAt(int version) const;
    PreviewSource previewSource() const;
    void closeEvent(QCloseEvent* event) override;

    virtual std::size_t count() const = 0;
    virtual std::size_t inFlight() const { return 1; }
    virtual SendRequest request(std::size_t number) const = 0;
    virtual bool hasEqualRequests() const { return false; }
    virtual void clearResults() = 0;
    virtual void take(const SendResult& result) = 0;

private:
    void start(bool mayChange);
    void tellRefusal(const Error& error);
    void ask();
    void showState();

    Workbench& m_workbench;
    ReadingContext m_context;
    SeriesRequest m_wanted;
    RequestSeries m_series;
    QHBoxLayout* m_bar;
    ElidedLabel* m_title;
    ElidedLabel* m_progress;
    QPushButton* m_start;
    MessageBar* m_messages;
    PreviewPane* m_question;
};

}  // namespace brokerscope
