#include "ui/workspace/save_dialog.h"
#include <QPushButton>

#include "core/base/files/output_file.h"
#include "core/workbench/recordings/saved_schemas.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/exchanges/traffic_exporter.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/save_path.h"
#include "ui/widgets/message_bar.h"
#include "ui/workspace/payload_setup.h"

#include <QCheckBox>
#include <QDateTime>
#include <QDialogButtonBox>
#include <QLabel>
#include <QLayout>
#include <QTimer>
#include <QVBoxLayout>
#include <QWidget>
#include <QWidgetList>

namespace brokerscope {

SaveDialog::SaveDialog(PageContext& context, const std::vector<std::unique_ptr<PageController>>& pages)
    : QDialog(&context.window)
    , m_context(context)
    , m_pages(pages)
    , m_summary(new QLabel(tr("Reading the source…"), this))
    , m_withRecords(new QCheckBox(tr("Include record contents (keys, values, headers and their schemas)"), this))
    , m_messages(new MessageBar(this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Save"));
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_save = buttons->addButton(tr("Save…"), QDialogButtonBox::AcceptRole);
    m_save->setEnabled(false);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(buttons, &QDialogButtonBox::accepted, this, [this] {
        const QString name = QDateTime::currentDateTime().toString(u"'kafka-'yyyyMMdd-HHmmss'.bsrec'");
        if (const QString path =
                askForSavePath(this, {tr("Save"), name, tr("Recordings (*.bsrec)"), QStringLiteral("bsrec")});
            !path.isEmpty()) {
            saveTo(path);
        }
    });
    auto* layout = new QVBoxLayout(this);
    layout->setSpacing(Metrics::Margin);
    layout->setSizeConstraint(QLayout::SetFixedSize);
    for (QWidget* part : QWidgetList{m_summary, m_withRecords, m_messages, buttons}) {
        layout->addWidget(part);
    }
    gather();
}

void SaveDialog::gather() {
    m_content = {};
    if (!std::ranges::all_of(m_pages, [this](const auto& page) { return page->addTo(m_content); })) {
        QTimer::singleShot(std::chrono::milliseconds(200), this, &SaveDialog::gather);
        return;
    }
    m_exchanges = m_content.exchanges->since(ExchangeId::None);
    std::ranges::transform(m_exchanges, std::back_inserter(m_content.evidence.exchanges), &Exchange::id);
    std::ranges::transform(m_exchanges, m_exchanges.begin(), m_content.withMarks);
    const Page first =
        m_context.workspace.page() == Page::Traffic || m_content.view.timelines.empty() ? Page::Traffic : Page::Groups;
    std::ranges::stable_partition(m_content.locations, [first](const Location& one) { return one.page == first; });
    m_content.view.selection = locationsJson(m_content.locations).toStdString();
    describe();
}

void SaveDialog::describe() {
    const SavedView& view = m_content.view;
    const Source& source = m_context.workspace.source();
    const ExchangeStoreStatus stored = m_content.exchanges->status();
    QStringList parts;
    if (!view.timelines.empty()) {
        parts.append(tr("timelines, findings and lag of %1, and your selection")
                         .arg(countText(view.timelines.size(), tr("group"), tr("groups"))));
    } else if (view.findings && std::ranges::any_of(*view.findings, [](const StoredFinding& one) {
                   return !one.finding.lines.empty();
               })) {
        parts.append(countText(view.findings->size(), tr("finding"), tr("findings")));
    }
    if (!m_exchanges.empty()) {
        parts.append(
            tr("%1 with your pins and notes, about %2")
                .arg(countText(m_exchanges.size(), tr("exchange"), tr("exchanges")), bytesCountText(stored.keptBytes)) +
            (stored.kept < stored.appended ? tr("; some older ones are no longer stored") : QString()));
        parts.append(tr("the records of __consumer_offsets in them, of any group"));
    }
    m_save->setEnabled(!parts.isEmpty());
    m_save->setDefault(true);
    m_withRecords->setVisible(!m_exchanges.empty() && (!source.files.saved || source.files.saved->hasRecordContents));
    if (source.files.hasOffsets || !view.batches.empty()) {
        parts.append(tr("the batches of __consumer_offsets that are evidence; no other segment data"));
    }
    if (!source.files.logs.empty() || !view.logLines.empty()) {
        parts.append(
            tr("the log lines that are evidence, with recognizable credentials masked, and the names of their files"));
    }
    m_summary->setText(!m_save->isEnabled() ? tr("This source has no timelines or exchanges to save.")
                                            : tr("The file will hold:\n•  %1\n\nNames of hosts, topics, groups and "
                                                 "clients are included.\nPasswords and tokens in requests are masked.")
                                                  .arg(parts.join(QStringLiteral("\n•  "))));
}

void SaveDialog::saveTo(const QString& path) {
    const Source& source = m_context.workspace.source();
    for (const QString& input :
         source.files.saved && (m_withRecords->isChecked() || !source.files.saved->hasRecordContents) ? QStringList()
                                                                                                      : source.paths) {
        if (const auto distinct = checkNotInput(path.toStdString(), input.toStdString()); !distinct) {
            m_messages->showMessage(StatusKind::Error,
                                    tr("That file is part of the source, and saving would drop some of its data."),
                                    tr("Select another name."));
            return;
        }
    }
    m_content.view.hasRecordContents = m_withRecords->isChecked();
    m_save->setEnabled(false);
    auto* exporter = new TrafficExporter(this);
    connect(exporter, &TrafficExporter::progressed, this,
            [this](const QString& message) { m_messages->showMessage(StatusKind::Info, message); });
    connect(exporter, &TrafficExporter::finished, this, [this, path](bool isGood, const QString& message) {
        if (isGood) {
            m_content.saved();
            m_context.status.setPath(tr("Saved %1.").arg(path));
            accept();
        } else {
            m_messages->showMessage(StatusKind::Error, message);
            m_save->setEnabled(true);
        }
    });
    exporter->start(
        {m_exchanges, ExchangeForm::Recording, &m_context.reading.registry(), m_context.reading.limits(), false,
         m_withRecords->isChecked(),
         [view = m_content.view, evidence = m_content.evidence, exchanges = m_exchanges,
          reading = m_context.reading.frozen(), payloads = m_context.payloads->settingsOf(source)]() mutable {
             view.schemas = view.hasRecordContents
                                ? savedSchemasJson(reading.registry(), exchanges, payloads, reading.limits())
                                : "";
             return viewPayloadWithEvidence(view, evidence);
         }},
        path);
}

}  // namespace brokerscope
