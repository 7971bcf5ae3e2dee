#pragma once

#include "core/workbench/files/file_reading.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/reading_context.h"

#include <QWidget>

#include <functional>
#include <memory>
#include <vector>

class QComboBox;
class QProgressBar;
class QPushButton;

namespace brokerscope {

class ElidedLabel;

// What the Traffic page can show: the exchanges of this run, and those of each packet capture that was opened, read in
// the background. Chooses one, says how far it is read, cancels and closes. Hidden while there is no capture. GUI
// thread. The registry must outlive it and the work of the pool.
class TrafficSources : public QWidget {
    Q_OBJECT

public:
    TrafficSources(const ReadingContext& context, std::shared_ptr<const ExchangeStore> live, QWidget* parent = nullptr);
    ~TrafficSources() override;

    // Chooses it; one that is open already is not read again. Several files are read as one stream.
    void openCapture(const QString& path) { openCapture(QStringList{path}); }
    void openCapture(const QStringList& paths);
    void showLive();
    const std::shared_ptr<const ExchangeStore>& store() const { return m_shown; }
    bool isCapture() const;
    QStringList paths() const;  // of the capture that is shown; empty: the run is
    QString path() const { return paths().value(0); }
    bool isReading() const;  // the one that is shown
    QString facts() const;
    QString name() const;  // of what is shown: "This run", or the file's
    // "orders.pcapng: 291 exchanges"; empty: the run is shown.
    QString status() const;
    std::uint64_t warnings() const;  // of the file that is shown
    bool hasClients() const;         // it is a packet capture
    void cancel();                   // all of them
    // Is asked before a button closes the capture that is shown, or reads it again; `go` does that, at once or later.
    using BeforeClosing = std::function<void(std::function<void()> go)>;
    void setBeforeClosing(BeforeClosing ask) { m_beforeClosing = std::move(ask); }

Q_SIGNALS:
    void opened(const QString& path);
    void archiveDamaged(const QString& message);  // when its capture has been read
    void chosen();                                // another one is shown
    void grew();                                  // the one that is shown has more exchanges, or is at its end

private:
    struct Capture {
        QStringList paths;
        std::shared_ptr<ExchangeStore> store;
        CapturePiece last;
        ExchangeId counted = ExchangeId::None;  // the last one that was looked at for problems
        std::uint64_t problems = 0;             // exchanges with one
        LatestPieces<CapturePiece> reading;
    };

    void showSource(int source);
    Capture* shownCapture() const;  // null: the run
    void showFacts();
    static void countProblems(Capture& capture);
    void closeShown();
    void readAgain();
    QString factsOf(const Capture& capture) const;

    ReadingContext m_context;
    std::shared_ptr<const ExchangeStore> m_live;
    std::shared_ptr<const ExchangeStore> m_shown;
    std::vector<std::unique_ptr<Capture>> m_captures;
    BeforeClosing m_beforeClosing = [](const std::function<void()>& go) { go(); };
    QComboBox* m_chooser;
    ElidedLabel* m_facts;
    QProgressBar* m_progress;
    QPushButton* m_cancel;
    QPushButton* m_again = nullptr;
    QPushButton* m_close;
};

}  // namespace brokerscope
