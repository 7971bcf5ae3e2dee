#include "core/workbench/preview/detail/preview_builder.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxPreviewSentences = 8;

void addPreviewSentence(std::vector<std::string>& all, const std::string& sentence, const char* more) {
    if (all.size() <= kMaxPreviewSentences && std::ranges::count(all, sentence) == 0) {
        all.push_back(all.size() < kMaxPreviewSentences ? sentence : more);
    }
}

std::optional<Error> obstacleToReading(const PreviewSource& source) {
    if (source.isFirstRequest) {
        return failure(MessageId::Other, {"nothing is read before a request that skips ApiVersions"}).value();
    }
    const Endpoint& address = source.target.address;
    const auto& cluster = source.view.snapshot;
    const bool isOfCluster =
        cluster != nullptr && (cluster->answeredBy == address || cluster->brokerAt(address) != nullptr);
    if (source.target.kind == TargetKind::Address && !isOfCluster) {
        return failure(MessageId::Other, {address.toString() + " may belong to another cluster"}).value();
    }
    return std::nullopt;
}

}  // namespace

PreviewBuilder::PreviewBuilder(const PreviewSource& source, const CancelToken& cancel)
    : m_source(source)
    , m_client(*source.workbench,
               {.cancel = cancel, .retryPeriod = kBriefRetryPeriod, .obstacle = obstacleToReading(source)})
    , m_cells{&source.registry()} {
    m_cells.topics = [cluster = source.view.snapshot](const Uuid& id) {
        const TopicInfo* topic = cluster != nullptr && !id.isZero() ? cluster->topic(id) : nullptr;
        return topic != nullptr ? topic->name : std::string();
    };
}

void PreviewBuilder::addReadProblem(const ReadError& error, const std::string& subject) {
    addProblem(error.code != 0 && !subject.empty() ? subject + ": " + error.error.text() : error.text());
}

void PreviewBuilder::addIfChanged(WriteEffect effect) {
    if (effect.from != effect.to || effect.from == kUnknownEffectValue || effect.from == kMaskedEffectValue) {
        add(std::move(effect));
    }
}

void PreviewBuilder::warn(const std::string& sentence) {
    addPreviewSentence(m_preview.warnings, sentence, "There are more warnings.");
}

void PreviewBuilder::warnIrreversible(const std::string& sentence) {
    m_preview.isIrreversible = true;
    if (std::ranges::count(m_preview.warnings, sentence) == 0) {
        m_preview.warnings.push_back(sentence);
    }
}

void PreviewBuilder::addProblem(const std::string& problem) {
    addPreviewSentence(m_preview.problems, problem, "and more");
}

std::string PreviewBuilder::cell(const NodeRef& structure, std::string_view field) const {
    return m_cells.value(structure.findField(field).value_or(NodeRef()));
}

std::string PreviewBuilder::resourceName(const NodeRef& structure) const {
    const std::string name = cell(structure, "resourceName");
    const QByteArray type = QByteArray::fromStdString(cell(structure, "resourceType")).toLower().replace('_', ' ');
    return type.toStdString() + ' ' + (name.empty() ? "<default>" : name);
}

MessageEntities PreviewBuilder::entities(const NodeRef& body) {
    MessageEntities found = messageEntities(body, m_cells.topics);
    if (!found.isComplete) {
        addProblem("there are too many partitions to list them all");
    }
    return found;
}

std::string countWithNoun(std::int64_t count, std::string_view noun) {
    return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

}  // namespace brokerscope
