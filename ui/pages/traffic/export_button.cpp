#include "ui/pages/traffic/export_button.h"

#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/parts/exchanges/traffic_exporter.h"
#include "ui/widgets/behaviour/job_board.h"
#include "ui/widgets/message_bar.h"

#include <QMenu>

namespace brokerscope {

ExportButton::ExportButton(ReadingContext context, TrafficModel& model, MessageBar& messages, WhenFiltered whenFiltered,
                           QWidget* parent)
    : QPushButton(tr("Export"), parent)
    , m_context(std::move(context))
    , m_model(model)
    , m_messages(messages)
    , m_whenFiltered(std::move(whenFiltered))
    , m_exporter(new TrafficExporter(this)) {
    setToolTip(tr("Export the listed exchanges to a file, or replay them"));
    auto* forms = new QMenu(this);
    for (const ExchangeForm form : {ExchangeForm::Recording, ExchangeForm::JsonLines, ExchangeForm::Pcapng,
                                    ExchangeForm::Hex, ExchangeForm::Vectors}) {
        forms->addAction(tr("%1…").arg(exchangeFormName(form)), this, [this, form] { askForExport(form); });
    }
    forms->addSeparator();
    m_withSecrets = forms->addAction(tr("Include secrets"));
    m_withSecrets->setCheckable(true);
    m_withSecrets->setToolTip(tr("When off, each byte of a secret is masked with *"));
    setMenu(forms);
    followExporter();
}

void ExportButton::followExporter() {
    connect(m_exporter, &TrafficExporter::finished, this, [this](bool isGood, const QString& sentence) {
        tellJob(*m_exporter, {});
        if (isGood && m_recorded.lock() == m_model.source().first) {
            m_model.setMarksSaved();
        }
        m_messages.showMessage(isGood ? StatusKind::Ok : StatusKind::Error, sentence);
    });
    connect(m_exporter, &TrafficExporter::progressed, this, [this](const QString& sentence) {
        tellJob(*m_exporter, tr("exporting"), [this] { m_exporter->cancel(); });
        m_messages.showMessage(StatusKind::Info, sentence);
        connect(m_messages.addAction(tr("Cancel")), &QPushButton::clicked, m_exporter, &TrafficExporter::cancel);
    });
}

void ExportButton::askForExport(ExchangeForm form) {
    const QString path = askForExchangePath(this, form);
    if (!path.isEmpty()) {
        exportShown(form, path);
    }
}

void ExportButton::askForForm() {
    if (isEnabled()) {
        menu()->popup(mapToGlobal(rect().bottomLeft()));
    }
}

void ExportButton::exportShown(ExchangeForm form, const QString& path) {
    m_whenFiltered([this, form, path, withSecrets = m_withSecrets->isChecked()] {
        if (m_exporter->start({m_model.shownWithMarks(), form, &m_context.registry(), m_context.limits(), withSecrets},
                              path)) {
            m_recorded = form == ExchangeForm::Recording && m_model.showsAllMarks() ? m_model.source().first : nullptr;
        } else {
            m_messages.showMessage(StatusKind::Info, tr("Another export is in progress."),
                                   tr("Wait for it to finish."));
        }
    });
    m_withSecrets->setChecked(false);  // it holds for one export
}

}  // namespace brokerscope
