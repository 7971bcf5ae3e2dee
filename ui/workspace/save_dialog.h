#pragma once

#include "core/workbench/recordings/exchange_export.h"
#include "core/workbench/recordings/view_saving.h"
#include "ui/workspace/page_controller.h"

#include <QDialog>

class QCheckBox;
class QLabel;

namespace brokerscope {

class MessageBar;

// What the pages contribute to a saved workspace.
struct SaveContent {
    SavedView view;
    ViewEvidence evidence;
    std::shared_ptr<const ExchangeStore> exchanges;
    std::vector<Location> locations;
    std::function<std::shared_ptr<const Exchange>(const std::shared_ptr<const Exchange>&)> withMarks;
    std::function<void()> saved;
};

// File > Save: says what the file will hold, and writes the current source as one recording. Deletes itself when
// closed. GUI thread.
class SaveDialog : public QDialog {
    Q_OBJECT

public:
    SaveDialog(PageContext& context, const std::vector<std::unique_ptr<PageController>>& pages);

    void saveTo(const QString& path);  // as its button does

private:
    void gather();
    void describe();

    PageContext& m_context;
    const std::vector<std::unique_ptr<PageController>>& m_pages;
    SaveContent m_content;
    Exchanges m_exchanges;
    QLabel* m_summary;
    QCheckBox* m_withRecords;
    MessageBar* m_messages;
    QPushButton* m_save = nullptr;
};

}  // namespace brokerscope
