#include "core/workbench/preview/preview_builder.h"

#include "core/schema/definitions/error_codes.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxPreviewSentences = 8;

template <typename Value, typename Read>
std::vector<Value> readOnce(std::map<std::string, Value>& cache, const std::vector<std::string>& keys,
                            const Read& read) {
    std::vector<std::string> missing;
    std::ranges::copy_if(keys, std::back_inserter(missing),
                         [&cache](const std::string& key) { return !cache.contains(key); });
    std::vector<Value> values = missing.empty() ? std::vector<Value>() : read(missing).wait();
    for (std::size_t i = 0; i < missing.size(); ++i) {
        cache.emplace(missing[i], std::move(values[i]));
    }
    values.clear();
    std::ranges::transform(keys, std::back_inserter(values),
                           [&cache](const std::string& key) { return cache.at(key); });
    return values;
}

}  // namespace

void addPreviewSentence(std::vector<std::string>& all, const std::string& sentence, const char* more) {
    if (all.size() <= kMaxPreviewSentences && std::ranges::count(all, sentence) == 0) {
        all.push_back(all.size() < kMaxPreviewSentences ? sentence : more);
    }
}

PreviewBuilder::PreviewBuilder(PreviewSource source, const CancelToken& cancel, std::optional<Error> obstacle)
    : m_source(std::move(source))
    , m_client(*m_source.workbench,
               {.cancel = cancel, .retryPeriod = kBriefRetryPeriod, .obstacle = std::move(obstacle)})
    , m_cells{&m_source.registry()} {}

void PreviewBuilder::begin(WritePreview& preview, const PlannedRequest& planned) {
    m_preview = &preview;
    m_planned = &planned;
    m_followsWrite = false;
    m_cells.topics = [cluster = m_source.view.snapshot, &planned](const Uuid& id) -> std::string {
        if (id.isZero()) {
            return planned.isPending ? kUnknownEffectValue : "";
        }
        if (const TopicInfo* topic = cluster != nullptr ? cluster->topic(id) : nullptr) {
            return topic->name;
        }
        return planned.topicNames ? planned.topicNames(id) : "";
    };
}

void PreviewBuilder::followEarlierWrite() {
    m_followsWrite = true;
    m_earlierResources.merge(std::exchange(m_resources, {}));
    addCaveat("The old values are those before the run: earlier requests may change them.");
}

bool PreviewBuilder::isRejected(const std::string& reason) {
    if (!m_followsWrite) {
        warn(reason);
    }
    return !m_followsWrite;
}

bool PreviewBuilder::isPending(const NodeRef& structure, std::string_view field) const {
    const auto node = structure.findField(field);
    return hasPendingValues() && node && m_planned->isPending(node->path());
}

std::vector<ReadResult<TopicInfo>> PreviewBuilder::topics(const std::vector<std::string>& names) {
    return readOnce(m_topics, names, [this](const auto& missing) { return m_client.topics(missing); });
}

std::vector<ReadResult<GroupOffsets>> PreviewBuilder::committedOffsets(const std::vector<std::string>& groups,
                                                                       bool isShare) {
    return readOnce(m_offsets[isShare], groups,
                    [this, isShare](const auto& missing) { return m_client.committedOffsets(missing, isShare); });
}

void PreviewBuilder::addReadProblem(const ReadError& error, const std::string& subject) {
    addProblem(error.code != 0 && !subject.empty() ? subject + ": " + error.error.text() : error.text());
}

void PreviewBuilder::add(WriteEffect effect) {
    m_resources.insert(effect.resource);
    m_preview->effects.push_back(std::move(effect));
}

void PreviewBuilder::addIfChanged(WriteEffect effect) {
    if (m_followsWrite || effect.from != effect.to || effect.from == kUnknownEffectValue ||
        effect.from == kMaskedEffectValue) {
        add(std::move(effect));
    }
}

void PreviewBuilder::warn(const std::string& sentence) {
    addPreviewSentence(m_preview->warnings, sentence);
}

void PreviewBuilder::warnIrreversible(const std::string& sentence) {
    m_preview->isIrreversible = true;
    if (std::ranges::count(m_preview->warnings, sentence) == 0) {
        m_preview->warnings.push_back(sentence);
    }
}

void PreviewBuilder::addProblem(const std::string& problem) {
    addPreviewSentence(m_preview->problems, problem, "and more");
}

void PreviewBuilder::addCaveat(const std::string& sentence) {
    if (!sentence.empty()) {
        addPreviewSentence(m_preview->caveats, sentence, "There are more caveats.");
    }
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

bool isMissingTopic(const ReadResult<TopicInfo>& topic) {
    return !topic && topic.error().code == error_code::kUnknownTopicOrPartition;
}

}  // namespace brokerscope
