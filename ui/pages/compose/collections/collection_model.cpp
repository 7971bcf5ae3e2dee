#include "ui/pages/compose/collections/collection_model.h"

#include "ui/models/base/value_format.h"
#include "ui/widgets/status_kind.h"

#include <algorithm>
#include <array>
#include <filesystem>

namespace brokerscope {
namespace {

struct OutcomeRow {
    const char* name;
    StatusKind kind;
};
// By RequestVerdict::Outcome.
constexpr std::array kOutcomeRows{OutcomeRow{QT_TRANSLATE_NOOP("CollectionModel", "passed"), StatusKind::Ok},
                                  OutcomeRow{QT_TRANSLATE_NOOP("CollectionModel", "failed"), StatusKind::Error},
                                  OutcomeRow{QT_TRANSLATE_NOOP("CollectionModel", "no response"), StatusKind::Error},
                                  OutcomeRow{QT_TRANSLATE_NOOP("CollectionModel", "not sent"), StatusKind::Error},
                                  OutcomeRow{QT_TRANSLATE_NOOP("CollectionModel", "skipped"), StatusKind::Neutral}};

std::string summaryOf(const RequestPlan& plan) {
    std::string text = !plan.raw ? plan.apiName : plan.apiName.empty() ? "bytes" : "bytes of " + plan.apiName;
    if (plan.version) {
        text += " v" + std::to_string(*plan.version);
    }
    return plan.name.empty() ? text : text + " · " + plan.name;
}

QString titleOfFileName(std::string_view fileName) {
    if (fileName.ends_with(kRequestSuffix)) {
        fileName.remove_suffix(kRequestSuffix.size());
    }
    return QString::fromUtf8(fileName.data(), static_cast<qsizetype>(fileName.size()));
}

}  // namespace

QString requestTitle(const std::string& file) {
    return titleOfFileName(std::filesystem::path(file).filename().string());
}

const CollectedChain* ReadCollection::chainOf(const std::string& file, std::size_t& index) const {
    for (const CollectedChain& chain : collection->chains()) {
        const auto found = std::ranges::find(chain.requests, file, &CollectedRequest::file);
        if (found != chain.requests.end()) {
            index = static_cast<std::size_t>(found - chain.requests.begin());
            return &chain;
        }
    }
    return nullptr;
}

std::vector<FileRemark> ReadCollection::problemsOf(const std::string& file) const {
    std::vector<FileRemark> found;
    std::ranges::copy_if(prepared.problems, std::back_inserter(found),
                         [&file](const FileRemark& remark) { return remark.file == file; });
    return found;
}

Result<std::shared_ptr<const ReadCollection>> readCollection(const std::string& path, const CollectionTerms& terms) {
    auto collection = Collection::open(path);
    if (!collection) {
        return std::unexpected<Error>(collection.error());
    }
    auto read = std::make_shared<ReadCollection>();
    read->collection = std::make_shared<const Collection>(std::move(*collection));
    read->prepared = prepareCollection(*read->collection, terms);
    for (const CollectedChain& chain : read->collection->chains()) {
        const auto plans = planChain(chain, read->prepared.variables, terms.context);
        for (std::size_t i = 0; i < plans.size(); ++i) {
            read->summaries[chain.requests[i].file] = summaryOf(plans[i]);
        }
    }
    return read;
}

QString outcomeName(RequestVerdict::Outcome outcome) {
    return CollectionModel::tr(kOutcomeRows[static_cast<std::size_t>(outcome)].name);
}

CollectionModel::CollectionModel(QObject* parent) : QStandardItemModel(parent) {}

void CollectionModel::setCollection(std::shared_ptr<const ReadCollection> read) {
    clear();
    m_items.clear();
    m_read = std::move(read);
    if (!m_read) {
        m_outcomes.clear();
        m_secondOutcomes.clear();
        return;
    }
    const auto root = std::filesystem::path(m_read->collection->root());
    for (const CollectedChain& chain : m_read->collection->chains()) {
        const std::string own =
            root.filename().empty() ? root.parent_path().filename().string() : root.filename().string();
        auto* folder = new QStandardItem(QString::fromStdString(chain.folder.empty() ? own : chain.folder));
        folder->setFlags(Qt::ItemIsEnabled);
        for (const CollectedRequest& request : chain.requests) {
            addRequest(*folder, request.file, titleOfFileName(request.fileName()));
        }
        appendRow(folder);
    }
    addUnreadable();
    std::erase_if(m_outcomes, [this](const auto& each) { return !m_items.contains(each.first); });
    std::erase_if(m_secondOutcomes, [this](const auto& each) { return !m_items.contains(each.first); });
}

void CollectionModel::addRequest(QStandardItem& folder, const std::string& file, const QString& name) {
    auto* item = new QStandardItem(name);
    item->setData(QString::fromStdString(file), FileRole);
    const auto summary = m_read->summaries.find(file);
    item->setData(summary != m_read->summaries.end() ? QString::fromStdString(summary->second) : QString(),
                  SummaryRole);
    item->setToolTip(QString::fromStdString(file));
    m_items[file] = item;
    folder.appendRow(item);
    showOutcome(*item);
}

// Files that are no requests at all: the others are there all the same.
void CollectionModel::addUnreadable() {
    auto* folder = new QStandardItem(tr("Unreadable"));
    folder->setFlags(Qt::ItemIsEnabled);
    for (const FileRemark& problem : m_read->prepared.problems) {
        if (!m_items.contains(problem.file)) {
            addRequest(*folder, problem.file, titleOfFileName(std::filesystem::path(problem.file).filename().string()));
            m_items[problem.file]->setEditable(false);
        }
    }
    if (folder->rowCount() > 0) {
        appendRow(folder);
    } else {
        delete folder;
    }
}

QStandardItem* CollectionModel::itemOf(const std::string& file) const {
    const auto found = m_items.find(file);
    return found != m_items.end() ? found->second : nullptr;
}

QModelIndex CollectionModel::indexOf(const std::string& file) const {
    const QStandardItem* item = itemOf(file);
    return item != nullptr ? item->index() : QModelIndex();
}

void CollectionModel::show(QStandardItem& item, const QString& text, int kind) {
    item.setData(text, OutcomeRole);
    item.setData(kind, OutcomeKindRole);
    item.setData(QStringLiteral("%1, %2, %3").arg(item.text(), item.data(SummaryRole).toString(), text),
                 Qt::AccessibleTextRole);
}

void CollectionModel::showOutcome(QStandardItem& item) {
    const std::string file = item.data(FileRole).toString().toStdString();
    if (const CollectedOutcome* known = outcome(file)) {
        const auto& row = kOutcomeRows[static_cast<std::size_t>(known->verdict.outcome)];
        const SecondOutcome* second = secondOutcome(file);
        if (second != nullptr && second->outcome.verdict.outcome != known->verdict.outcome) {
            show(item, tr("%1 / %2").arg(tr(row.name), outcomeName(second->outcome.verdict.outcome)),
                 static_cast<int>(StatusKind::Error));
        } else if (second != nullptr && second->differenceCount.value_or(0) > 0) {
            show(item, tr("%1, differs").arg(tr(row.name)),
                 static_cast<int>(row.kind == StatusKind::Ok ? StatusKind::Warning : row.kind));
        } else {
            show(item, tr(row.name), static_cast<int>(row.kind));
        }
        return;
    }
    const std::size_t problems = m_read->problemsOf(file).size();
    show(item, problems == 0 ? QString() : countText(problems, tr("error"), tr("errors")),
         static_cast<int>(problems == 0 ? StatusKind::Neutral : StatusKind::Error));
}

void CollectionModel::clearOutcomes() {
    m_outcomes.clear();
    m_secondOutcomes.clear();
    for (const auto& [file, item] : m_items) {
        showOutcome(*item);
    }
}

void CollectionModel::setRunning(const std::string& file) {
    if (QStandardItem* item = itemOf(file)) {
        show(*item, tr("running…"), static_cast<int>(StatusKind::Info));
    }
}

void CollectionModel::endRunning(const std::string& file) {
    if (QStandardItem* item = itemOf(file)) {
        showOutcome(*item);
    }
}

void CollectionModel::setOutcome(const CollectedOutcome& outcome) {
    const std::string& file = outcome.file().file;
    m_outcomes.insert_or_assign(file, outcome);
    m_secondOutcomes.erase(file);
    if (QStandardItem* item = itemOf(file)) {
        showOutcome(*item);
    }
}

const CollectedOutcome* CollectionModel::outcome(const std::string& file) const {
    const auto found = m_outcomes.find(file);
    return found != m_outcomes.end() ? &found->second : nullptr;
}

void CollectionModel::setSecondOutcome(const std::string& file, SecondOutcome second) {
    m_secondOutcomes.insert_or_assign(file, std::move(second));
    if (QStandardItem* item = itemOf(file)) {
        showOutcome(*item);
    }
}

const SecondOutcome* CollectionModel::secondOutcome(const std::string& file) const {
    const auto found = m_secondOutcomes.find(file);
    return found != m_secondOutcomes.end() ? &found->second : nullptr;
}

bool CollectionModel::setData(const QModelIndex& index, const QVariant& value, int role) {
    const QString file = index.data(FileRole).toString();
    if (role != Qt::EditRole || file.isEmpty()) {
        return QStandardItemModel::setData(index, value, role);
    }
    if (value.toString() != index.data().toString()) {
        Q_EMIT renameWanted(file, value.toString());
    }
    return false;
}

}  // namespace brokerscope
