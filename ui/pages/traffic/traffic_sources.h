#pragma once

#include "core/workbench/files/file_reading.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/reading_context.h"

#include <QWidget>

#include <functional>
#include <memory>
#include <vector>

class QProgressBar;
class QPushButton;

namespace brokerscope {

class ElidedLabel;

// The exchanges behind the Traffic page: those of this session, and of each open capture, which is read in the
// background. Shows how far that is. GUI thread. The registry must outlive it and the work of the pool.
class TrafficSources : public QWidget {
    Q_OBJECT

public:
    TrafficSources(const ReadingContext& context, std::shared_ptr<const ExchangeStore> live, QWidget* parent = nullptr);
    ~TrafficSources() override;

    // Shows the files as one stream, or nothing if there are none. They are read once for each revision.
    void openCapture(const QStringList& paths, int revision = 0);
    void closeAllBut(const QList<QStringList>& open);
    std::shared_ptr<const ExchangeStore> storeOf(const QStringList& paths) const;  // null: not open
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
    bool hasClients() const;         // it has exchanges of other clients
    void cancel();                   // all of them

Q_SIGNALS:
    void archiveDamaged(const QString& message);  // when its capture has been read
    void chosen();                                // another one is shown
    void grew();                                  // the one that is shown has more exchanges, or is at its end

private:
    struct Capture {
        QStringList paths;
        int revision = 0;
        bool hasClients = false;
        std::shared_ptr<ExchangeStore> store;
        CapturePiece last;
        ExchangeId counted = ExchangeId::None;  // the last one that was looked at for problems
        std::uint64_t problems = 0;             // exchanges with one
        LatestPieces<CapturePiece> reading;
    };

    void showSource(const Capture* capture);
    Capture* shownCapture() const;  // null: the run
    void showFacts();
    static void countProblems(Capture& capture);
    QString factsOf(const Capture& capture) const;

    ReadingContext m_context;
    std::shared_ptr<const ExchangeStore> m_live;
    std::shared_ptr<const ExchangeStore> m_shown;
    std::vector<std::unique_ptr<Capture>> m_captures;
    ElidedLabel* m_facts;
    QProgressBar* m_progress;
    QPushButton* m_cancel;
};

}  // namespace brokerscope
