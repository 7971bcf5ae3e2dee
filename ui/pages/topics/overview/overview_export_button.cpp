#include "ui/pages/topics/overview/overview_export_button.h"

#include "core/base/files/output_file.h"
#include "core/base/strings/utc_time.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/formats/csv_text.h"
#include "core/text/records/answer_text.h"
#include "ui/pages/topics/overview/offsets_overview_panel.h"
#include "ui/pages/topics/overview/overview_tab.h"
#include "ui/widgets/behaviour/save_path.h"

#include <QMenu>

#include <array>
#include <fmt/format.h>

namespace brokerscope {
namespace {

std::string overviewGroupsCsv(const std::vector<const GroupOverview*>& groups) {
    constexpr std::array kPresenceNames{"has members", "commits only", "empty", "removed"};
    const auto time = [](std::int64_t ms) { return ms < 0 ? std::string() : utcTime(ms); };
    std::string csv = "group,state,members,partition,records,recordsPerSecond,offsets,lastCommit,lastReset,"
                      "offsetsRemoved,removalCause\n";
    for (const GroupOverview* group : groups) {
        const auto& removal = group->lastRemoval;
        appendCsv(csv, shownName(group->id));
        csv +=
            fmt::format(",{},{},{},{},{},{},{},{},{},{}\n",
                        group->isBlocked ? "blocked" : kPresenceNames.at(static_cast<std::size_t>(group->presence)),
                        group->members, group->partition, group->records, group->recordsPerSecond, group->offsets,
                        time(group->lastCommitMs), time(group->lastResetMs), time(removal ? removal->timestampMs : -1),
                        removal ? removalCauseName(removal->cause) : std::string_view());
    }
    return csv;
}

std::string overviewChecksJson(const TopicAnswers& checks) {
    std::string json;
    for (const TopicAnswer& answer : checks.answers) {
        for (const std::string& line : answerOutput(answer, true)) {
            json += line + '\n';
        }
    }
    return json;
}

}  // namespace

OverviewExportButton::OverviewExportButton(const OverviewTab& overview, QWidget* parent)
    : QPushButton(tr("Export"), parent), m_overview(overview) {
    setMenu(new QMenu(this));
    QAction* groups = menu()->addAction(tr("Shown groups as CSV…"), this, [this] { askAndSave(Form::GroupsCsv); });
    menu()->addAction(tr("Checks as JSON lines…"), this, [this] { askAndSave(Form::ChecksJson); });
    setEnabled(false);
    connect(&overview, &OverviewTab::statusChanged, this, [this, groups] {
        setEnabled(m_overview.survey() != nullptr);
        groups->setVisible(m_overview.currentWidget() == &m_overview.offsets());
    });
}

void OverviewExportButton::askAndSave(Form form) {
    const SaveQuestion question = form == Form::GroupsCsv
                                      ? SaveQuestion{tr("Export shown groups"), QStringLiteral("groups.csv"),
                                                     tr("CSV (*.csv)"), QStringLiteral("csv")}
                                      : SaveQuestion{tr("Export checks"), QStringLiteral("checks.jsonl"),
                                                     tr("JSON lines (*.jsonl)"), QStringLiteral("jsonl")};
    if (const QString path = askForSavePath(this, question); !path.isEmpty()) {
        saveAs(form, path);
    }
}

void OverviewExportButton::saveAs(Form form, const QString& path) {
    const std::shared_ptr<const TopicSurvey> survey = m_overview.sharedSurvey();
    if (survey == nullptr) {
        Q_EMIT finished(false, tr("There is no overview to export."));
        return;
    }
    const auto writing = onPool([survey, form, groups = m_overview.offsets().shownGroups(), file = path.toStdString()] {
        const std::string text =
            form == Form::GroupsCsv ? overviewGroupsCsv(groups) : overviewChecksJson(survey->answers);
        return saveFile(file, asBytes(text), FileAccess::OwnerOnly);
    });
    const bool isComplete = survey->problems.isEmpty() && survey->answers.unread == 0;
    whenDone(writing, this, [this, path, isComplete](const Result<void>& saved) {
        if (!saved) {
            Q_EMIT finished(false, QString::fromStdString(saved.error().text()));
        } else {
            Q_EMIT finished(isComplete, (isComplete ? tr("Overview written to %1.")
                                                    : tr("Overview written to %1. It is incomplete."))
                                            .arg(path));
        }
    });
}

}  // namespace brokerscope
