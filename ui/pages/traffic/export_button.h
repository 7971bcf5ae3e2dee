#pragma once

#include "ui/models/base/reading_context.h"

#include <QPushButton>

#include <functional>
#include <memory>

namespace brokerscope {

class ExchangeStore;
class MessageBar;
class TrafficExporter;
class TrafficModel;
enum class ExchangeForm : std::uint8_t;

// Writes the exchanges that Traffic lists to a file, and reports the outcome in `messages`. The model and the bar must
// outlive it. GUI thread.
class ExportButton : public QPushButton {
    Q_OBJECT

public:
    // Runs an action once the rows are those that the filter selects.
    using WhenFiltered = std::function<void(const std::function<void()>&)>;

    ExportButton(ReadingContext context, TrafficModel& model, MessageBar& messages, WhenFiltered whenFiltered,
                 QWidget* parent);

    void exportShown(ExchangeForm form, const QString& path);  // secrets are masked unless withSecrets() is checked
    void askForExport(ExchangeForm form);
    void askForForm();
    QAction& withSecrets() const { return *m_withSecrets; }

private:
    void followExporter();

    ReadingContext m_context;
    TrafficModel& m_model;
    MessageBar& m_messages;
    WhenFiltered m_whenFiltered;
    TrafficExporter* m_exporter;
    QAction* m_withSecrets = nullptr;
    std::weak_ptr<const ExchangeStore> m_recorded;  // whose marks the last export took along
};

}  // namespace brokerscope
