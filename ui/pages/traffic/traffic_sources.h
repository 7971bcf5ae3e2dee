#pragma once

#include "ui/parts/investigation_feed.h"

#include <QPointer>
#include <QWidget>

class QProgressBar;
class QPushButton;

namespace brokerscope {

class ElidedLabel;

// The exchanges behind the Traffic page: those of this session, or those of files while they are read. Shows how far
// that is. GUI thread.
class TrafficSources : public QWidget {
    Q_OBJECT

public:
    explicit TrafficSources(std::shared_ptr<const ExchangeStore> live, QWidget* parent = nullptr);

    // Not owned. Null: this session, without findings. Starts a feed that has captures.
    void setFeed(InvestigationFeed* feed);
    InvestigationFeed* feed() const { return m_feed; }
    const std::shared_ptr<const ExchangeStore>& store() const { return m_shown; }
    bool isCapture() const { return m_shown != m_live; }  // files are shown, be it without any capture
    QStringList paths() const;                            // of their captures and recordings
    QString path() const { return paths().value(0); }
    bool isReading() const { return !paths().isEmpty() && m_feed->isReading(); }
    QString facts() const;
    QString name() const;  // of what is shown: "This session", or the file's
    // "orders.pcapng: 291 exchanges"; empty: this session is shown.
    QString status() const;
    std::uint64_t warnings() const { return m_problems; }  // of the files
    bool hasClients() const { return m_hasClients; }       // they have exchanges of other clients

Q_SIGNALS:
    void archiveDamaged(const QString& message);  // when its capture has been read
    void chosen();                                // another one is shown
    void grew();                                  // the files have more exchanges, or are at their end
    void findingsChanged();

private:
    void showSnapshot(const InvestigationSnapshot& before);
    void showFacts();
    void countProblems();
    QString factsOfFiles() const;

    std::shared_ptr<const ExchangeStore> m_live;
    std::shared_ptr<const ExchangeStore> m_shown;
    QPointer<InvestigationFeed> m_feed;
    ExchangeId m_counted = ExchangeId::None;  // the last one that was looked at for problems
    std::uint64_t m_problems = 0;             // exchanges with one
    bool m_hasClients = false;
    ElidedLabel* m_facts;
    QProgressBar* m_progress;
    QPushButton* m_cancel;
    QPushButton* m_stop;
};

}  // namespace brokerscope
