#include "ui/pages/compose/tabs/current_tab.h"

#include "core/codec/frame_size.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/frame_facts.h"
#include "core/exchange/summary/message_entities.h"
#include "core/schema/definitions/api_keys.h"
#include "core/value/json_writer.h"
#include "core/workbench/mutation.h"
#include "core/workbench/raw_request.h"
#include "ui/models/draft/embedded_values.h"
#include "ui/parts/cluster_names.h"
#include "ui/parts/request_draft.h"

#include <QDateTime>

namespace brokerscope {

CurrentTab::CurrentTab(const ReadingContext& context, std::function<EditorValues()> editors)
    : m_context(context), m_editors(std::move(editors)), m_draft(FieldTexts(context.registry())) {}

void CurrentTab::setCluster(const ClusterView& view) {
    m_cluster = view;
    m_draft.context().cluster = view.snapshot;
    m_names = entityNames(view.snapshot.get());
}

int CurrentTab::newestVersion(int apiKey) const {
    return startingVersion(m_context.registry(), m_cluster.versions.get(), apiKey);
}

ValueDraft CurrentTab::example(int apiKey, int version, ExampleNames names) {
    const std::int64_t now = QDateTime::currentMSecsSinceEpoch();
    if (apiKey == api_key::kProduce) {
        m_draft.context().setNow(now);
    }
    ExampleSource source{m_cluster.snapshot.get(), m_draft.offers(), now};
    if (!Workbench::isMutating(static_cast<std::int16_t>(apiKey))) {
        source.topic = m_lastTopic;
        source.group = m_lastGroup;
        if (names == ExampleNames::Present) {
            readNames(source.topic, source.group);
        }
    }
    auto draft = startingDraft(source, m_context.registry(), apiKey, version);
    if (draft) {
        return std::move(*draft);
    }
    // A tab needs a draft, also for a version that has no example.
    if (const auto layout = m_context.registry().request(apiKey, version, {{}, true})) {
        return ValueDraft::fromDefaults((*layout)->spec);
    }
    Q_EMIT exampleFailed(QString::fromStdString(draft.error().text()));
    return m_draft.body().clone();
}

void CurrentTab::readNames(QString& topic, QString& group) const {
    const auto frame = tree();
    if (frame == nullptr) {
        return;
    }
    const MessageEntities named = messageEntities(bodyOf(frame), topicLookup(m_names));
    if (!named.topics.empty()) {
        topic = QString::fromStdString(named.topics.front());
    }
    if (!named.groups.empty()) {
        group = QString::fromStdString(named.groups.front());
    }
}

void CurrentTab::rememberNames() {
    if (!isUntouched()) {
        readNames(m_lastTopic, m_lastGroup);
    }
}

bool CurrentTab::isUntouched() const {
    return m_tab->isFromExample && !m_draft.canUndo() && !isEditingBytes();
}

// Connections and request files know no preview versions.
bool CurrentTab::isSentAsBytes() const {
    return isEditingBytes() ||
           (m_draft.preview() != nullptr && !m_context.registry().request(m_tab->apiKey, m_draft.version()));
}

bool CurrentTab::isRoutineStep() const {
    const auto& step = m_tab->step;
    return step && step->isRoutine && !step->hasEnded && editors().target == u"auto" &&
           fingerprint() == step->openedBody;
}

std::shared_ptr<const ValueTree> CurrentTab::tree() const {
    return isEditingBytes() ? editors().editedFrame : m_draft.preview();
}

ByteBuffer CurrentTab::frame() const {
    const auto decoded = tree();
    return decoded != nullptr ? *decoded->bytes : ByteBuffer();
}

bool CurrentTab::isWrite() const {
    const auto shown = tree();
    const FrameFacts facts = shown != nullptr ? frameFacts(*shown->bytes) : FrameFacts();
    if (!facts.apiKey || !facts.apiVersion) {
        return true;
    }
    const bool isOfShownApi =
        isEditingBytes() || (facts.apiKey == m_draft.body().spec->apiKey && facts.apiVersion == m_draft.version());
    if (isOfShownApi && changesOf(m_context.registry(), *facts.apiKey, *facts.apiVersion, bodyOf(shown))) {
        return true;
    }
    // Overrides and header fields can make the form's bytes another request, and edited bytes can hold several.
    bool isReadAsShown = facts.sizePrefix == std::ssize(*shown->bytes) - std::int64_t{kFrameSizeBytes};
    if (!isEditingBytes()) {
        isReadAsShown = isOfShownApi && !m_draft.writtenHeader().headerVersion && m_draft.overrides().empty();
    }
    return !isReadAsShown &&
           changeByRawBytes(m_context.registry(), *shown->bytes, {{}, true}, m_context.limits()).has_value();
}

QString CurrentTab::secondClusterId() const {
    const std::string& selected = tab()->stored.alsoSendTo;
    if (selected.empty() || isWrite()) {
        return {};
    }
    return QString::fromStdString(selected);
}

QString CurrentTab::sentApiName() const {
    const int apiKey = frameFacts(frame()).apiKey.value_or(m_tab->apiKey);
    const ApiInfo* api = m_context.registry().api(apiKey);
    return api != nullptr ? QString::fromStdString(api->name) : tr("API %1").arg(apiKey);
}

std::optional<ComposedRequest> CurrentTab::composed() const {
    if (m_draft.isEmpty() || m_draft.isResponse()) {
        return std::nullopt;
    }
    ComposedRequest request;
    request.apiKey = static_cast<std::int16_t>(m_tab->apiKey);
    request.version = static_cast<std::int16_t>(m_draft.version());
    request.target = editors().target.toStdString();
    request.delivery = editors().delivery;
    if (isSentAsBytes()) {
        request.raw = frame();
        return request;
    }
    request.header = m_draft.writtenHeader().clone();
    request.body = m_draft.storedBody().clone();
    return request;
}

// With the start of the header, whose fields can make it another request.
std::string CurrentTab::fingerprint() const {
    constexpr std::size_t kApiAndVersionEnd = 8;
    const auto decoded = tree();
    if (decoded == nullptr) {
        return {};
    }
    const std::string_view bytes = asText(*decoded->bytes);
    return isEditingBytes() ? std::string(bytes)
                            : std::string(bytes.substr(0, kApiAndVersionEnd)) + toJson(bodyOf(decoded));
}

void CurrentTab::showPlaceholder(const QString& text) {
    m_tab->placeholder = text;
    m_tab->shownResponse.reset();
    Q_EMIT responseChanged();
}

void CurrentTab::showResponse(TabResponse response) {
    m_tab->addResponse(response.result);
    m_tab->responses.back() = std::move(response);
    Q_EMIT responseChanged();
}

}  // namespace brokerscope
