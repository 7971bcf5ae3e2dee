#pragma once

#include "ui/models/base/pool_work.h"
#include "ui/pages/compose/collections/exchange_files.h"

#include <QTimer>

#include <atomic>

namespace brokerscope {

class CollectionPanel;

// Adds a new folder of request files to the open collection, and asks for one if none is open. It writes in the
// background, one folder at a time, and the whole folder or nothing. The outcome appears in the panel's message bar.
// GUI thread; the panel owns it.
class FolderWriter : public QObject {
    Q_OBJECT

public:
    FolderWriter(CollectionPanel& panel, ReadingContext context);

    void addTemplate(const CollectionTemplate& chain);
    void addExchanges(const ExchangeSelection& selection);
    bool isWriting() const { return m_writing.isRunning(); }

private:
    using Progress = std::function<bool(std::size_t done)>;
    using MakeFolder = std::function<RequestFolder(const QString& collection, const Progress& continues)>;
    struct Written;

    void write(std::size_t count, MakeFolder make);
    void finish(const QString& collection, const Written& written);
    void showProgress();

    CollectionPanel& m_panel;
    ReadingContext m_context;
    LatestWork m_writing;
    std::shared_ptr<std::atomic<std::size_t>> m_steps;  // done: two for each file
    std::size_t m_count = 0;                            // of requests
    QTimer m_ticking;
};

}  // namespace brokerscope
