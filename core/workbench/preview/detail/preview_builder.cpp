#include "core/workbench/preview/detail/preview_builder.h"

#include "core/value/json_text.h"
#include "core/workbench/detail/await_result.h"
#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxPreviewSentences = 8;

void addPreviewSentence(std::vector<std::string>& all, const std::string& sentence, const char* more) {
    if (all.size() <= kMaxPreviewSentences && std::ranges::count(all, sentence) == 0) {
        all.push_back(all.size() < kMaxPreviewSentences ? sentence : more);
    }
}

std::string obstacleToReading(const PreviewSource& source) {
    if (source.isFirstRequest) {
        return "nothing is read before a request that skips ApiVersions";
    }
    const Endpoint& address = source.target.address;
    const auto& cluster = source.view.snapshot;
    const bool isOfCluster =
        cluster != nullptr && (cluster->answeredBy == address || cluster->brokerAt(address) != nullptr);
    if (source.target.kind == TargetKind::Address && !isOfCluster) {
        return address.toString() + " may belong to another cluster";
    }
    return {};
}

}  // namespace

PreviewBuilder::PreviewBuilder(const PreviewSource& source, CancelToken cancel)
    : m_source(source)
    , m_cancel(std::move(cancel))
    , m_cells{&source.registry()}
    , m_obstacle(obstacleToReading(source)) {
    m_cells.topics = [cluster = source.view.snapshot](const Uuid& id) {
        const TopicInfo* topic = cluster != nullptr && !id.isZero() ? cluster->topic(id) : nullptr;
        return topic != nullptr ? topic->name : std::string();
    };
}

bool PreviewBuilder::isAdvertised(std::int16_t apiKey) const {
    return m_source.view.versions == nullptr || m_source.view.versions->api(apiKey) != nullptr;
}

std::vector<NodeRef> PreviewBuilder::readEach(std::int16_t apiKey, const std::vector<Read>& reads,
                                              std::optional<std::int16_t> version) {
    const std::string& api = SchemaRegistry::embedded().api(apiKey)->name;
    std::vector<NodeRef> responses(reads.size());
    if (reads.empty() || m_cancel.isCancelled()) {
        return responses;
    }
    if (!m_obstacle.empty() || !isAdvertised(apiKey)) {
        addProblem(m_obstacle.empty() ? "this listener does not support " + api : m_obstacle);
        return responses;
    }
    std::vector<QFuture<Result<SendResult>>> pending;
    for (const Read& one : reads) {
        SendRequest request;
        request.apiKey = apiKey;
        request.version = version;
        request.body = JsonBody{one.body};
        request.mayChange = false;
        request.mayMakeTopics = false;
        request.isInternal = true;
        if (one.broker) {
            request.target.kind = TargetKind::Broker;
            request.target.brokerId = *one.broker;
        }
        pending.push_back(m_source.workbench->send(std::move(request)));
    }
    for (std::size_t i = 0; i < reads.size(); ++i) {
        responses[i] = responseBody(api, awaitResult(pending[i], m_cancel));
    }
    return responses;
}

NodeRef PreviewBuilder::responseBody(const std::string& api, const Result<SendResult>& result) {
    if (!result) {
        addProblem(api + ": " + result.error().text());
        return {};
    }
    if (const auto failed = failureOf(*result->exchange, result->response.get())) {
        addProblem(api + ": " + failed->error.text());
        return {};
    }
    const NodeRef body = bodyOf(result->response);
    return isReadable(body, api) ? body : NodeRef();
}

NodeRef PreviewBuilder::firstResult(const NodeRef& response, std::string_view array) {
    if (!response.isValid()) {
        return {};
    }
    const std::vector<NodeRef> results = elementsField(response, array);
    if (results.empty()) {
        addProblem(fmt::format("the response has no {}", array));
        return {};
    }
    return results.front();
}

bool PreviewBuilder::isReadable(const NodeRef& part, const std::string& subject) {
    if (part.isValid() && integerField(part, "errorCode", 0) != 0) {
        addProblem(subject + ": " + cell(part, "errorCode"));
        return false;
    }
    return part.isValid();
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

std::string jsonTextOrNull(const std::optional<std::string>& text) {
    if (!text) {
        return "null";
    }
    std::string json;
    appendJsonString(json, *text);
    return json;
}

std::string countWithNoun(std::int64_t count, std::string_view noun) {
    return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

}  // namespace brokerscope
