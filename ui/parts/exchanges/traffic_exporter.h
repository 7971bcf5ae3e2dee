#pragma once

#include "core/workbench/recordings/exchange_export.h"
#include "ui/models/base/pool_work.h"

#include <QObject>
#include <QString>

class QWidget;

namespace brokerscope {

// Writes exchanges to a file in the background, one file at a time. GUI thread; the registry of what is written must
// outlive the work of the pool.
class TrafficExporter : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;

    bool isRunning() const { return m_writing.isRunning(); }
    // False: it is at work already; nothing is begun then.
    bool start(ExchangeExport what, const QString& path);
    // What was there before stays.
    void cancel() { m_writing.cancel(); }

Q_SIGNALS:
    void progressed(const QString& sentence);
    // What came of it, as a sentence.
    void finished(bool isGood, const QString& sentence);

private:
    QString secretsText(bool isMasked) const;

    LatestPieces<ExportProgress> m_writing;
    ExportProgress m_last;
};

// The forms by their names: "JSON lines".
QString exchangeFormName(ExchangeForm form);
// Where to write exchanges to; empty: the user thought better of it.
QString askForExchangePath(QWidget* parent, ExchangeForm form);

}  // namespace brokerscope
