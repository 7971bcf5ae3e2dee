#include "core/workbench/send_job.h"

#include "core/codec/decoder.h"
#include "core/codec/encoder.h"
#include "core/codec/frame_size.h"
#include "core/exchange/brokers/named_topic_ids.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/brokers/own_versions.h"
#include "core/exchange/exchange_annotation.h"
#include "core/net/cluster/auto_target.h"
#include "core/net/cluster/coordinator_topic_flow.h"
#include "core/net/cluster/flow_driver.h"
#include "core/net/cluster/request_coverage.h"
#include "core/net/cluster/topic_id_flow.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/overlays.h"
#include "core/value/draft/draft_nulls.h"
#include "core/workbench/minimal_requests.h"
#include "core/workbench/raw_request.h"
#include "core/workbench/request_body.h"

#include <QTimer>

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace brokerscope {
namespace {

// The trees of a larger exchange are built on a worker thread, so that other connections are not stalled.
constexpr std::size_t kMaxBytesDecodedInline = 262'144;

std::string listedText(const ApiUsability& api) {
    return api.advertised.isEmpty() ? std::string("the broker does not advertise the API")
                                    : "the broker advertises " + api.advertised.toString();
}

std::shared_ptr<const ExchangeAnnotation> annotationOf(const SendRequest& request) {
    ExchangeAnnotation said{request.target.toString(), request.delivery, request.isRepeat};
    said.straySecrets = request.straySecrets;
    said.series = request.series;
    return request.isInternal || said == ExchangeAnnotation()
               ? nullptr
               : std::make_shared<const ExchangeAnnotation>(std::move(said));
}

// Later, so that nobody is told from within his own call.
SendJob::Done queuedDone(WorkbenchSession& session, SendJob::Done done) {
    return [&session, done = std::move(done)](Result<SendResult> result) {
        QMetaObject::invokeMethod(
            &session, [done, result = std::move(result)]() mutable { done(std::move(result)); }, Qt::QueuedConnection);
    };
}

}  // namespace

SendJob::SendJob(WorkbenchSession& session, SendRequest request, Done done)
    : SessionJob(session, queuedDone(session, std::move(done))), m_request(std::move(request)) {}

bool SendJob::needsCluster() const {
    const bool explicitly = m_request.target.kind != TargetKind::Any && m_request.target.kind != TargetKind::Address &&
                            m_request.target.kind != TargetKind::Auto;
    // Without negotiation nothing may come before the request, unless it must be looked up.
    const bool automatically =
        m_request.target.kind == TargetKind::Auto && !m_request.rawFrame && m_session.settings().negotiate;
    const bool goesToBootstrap = m_session.view().metadataFailure != nullptr && !m_request.isInternal;
    return explicitly || (automatically && !goesToBootstrap && isRouted());
}

// Whether the API goes to a certain broker, or its minimal body speaks of what the cluster has.
bool SendJob::isRouted() const {
    const ApiFacts* facts = m_session.registry().overlays().api(m_request.apiKey);
    const bool hasTarget =
        facts != nullptr && std::any_of(facts->routes.begin(), facts->routes.end(), [](const RouteRule& rule) {
            return rule.target != RouteTarget::Any && rule.target != RouteTarget::ThisBroker &&
                   rule.target != RouteTarget::AnyController;
        });
    return hasTarget || (std::holds_alternative<MinimalBody>(m_request.body) &&
                         MinimalRequests::embedded().usesVariables(m_request.apiKey));
}

void SendJob::run() {
    const auto timeout = m_request.timeout.count() > 0 ? m_request.timeout : m_session.settings().timeout;
    m_timeoutMs = timeout.count();
    const std::int64_t now = currentTime().steadyNs;
    m_deadlineNs = now + std::chrono::nanoseconds(timeout).count();
    // A request whose coordinator does not appear is still to be sent and answered in time.
    const std::chrono::milliseconds patience = std::min(m_request.coordinatorPatience.value_or(timeout), timeout / 2);
    m_lookUpUntilNs = now + std::chrono::nanoseconds(patience).count();
    if (!begin()) {
        return;
    }
    QTimer::singleShot(timeout, Qt::PreciseTimer, m_session.pool(), [job = weak_from_this()] {
        if (const auto running = job.lock()) {
            running->timeIsOver();
        }
    });
    if (m_request.target.kind == TargetKind::Address) {
        m_home = m_request.target.address;
        findGuide();
        return;
    }
    const auto found = whenFound([this](const Endpoint& home) {
        m_home = home;
        findGuide();
    });
    if (needsCluster()) {
        m_session.findCluster(found);
    } else {
        m_session.findHome(found);
    }
}

void SendJob::runToTarget() {
    m_endsAtTarget = true;
    m_request.mayMakeTopics = false;
    run();
}

// Once sent, the connection keeps the deadline and the exchange tells of it. One that is being opened says what its
// peer did, or did not: nobody would know that from here.
void SendJob::timeIsOver() {
    m_isLate = true;
    if (m_tokens.empty() && !m_isConnecting) {
        fail({MessageId::TimedOut,
              {"looking for a broker (target " + m_request.target.describe() + ')', std::to_string(m_timeoutMs)},
              std::nullopt,
              {}});
    }
}

void SendJob::prepare(const Endpoint& endpoint, void (SendJob::*done)(const PreparedResult&)) {
    m_isConnecting = true;
    pool()->prepare(endpoint, [self = shared_from_this(), done](const PreparedResult& result) {
        self->m_isConnecting = false;
        if (self->isOver()) {
            return;
        }
        if (!result) {
            self->fail(result.error().error);
        } else if (self->m_isLate) {
            self->timeIsOver();
        } else {
            (self.get()->*done)(result);
        }
    });
}

void SendJob::cancel() {
    const TransportError cancelled{{MessageId::Cancelled, {}, std::nullopt, {}}, std::nullopt};
    if (ConnectionPool* pool = sendingPool()) {
        for (const quint64 token : m_tokens) {
            pool->giveUp(token, cancelled);
        }
    }
    fail(cancelled.error);
}

void SendJob::findGuide() {
    if (m_request.rawFrame) {
        if (const auto encoded = encodeRaw(); !encoded) {
            fail(encoded.error());
            return;
        }
        lookUp();
        return;
    }
    prepare(m_home, &SendJob::guidePrepared);
}

void SendJob::guidePrepared(const PreparedResult& result) {
    const auto encoded = encode(result->get());
    // Without negotiation nothing may come before the request.
    const bool readsIds = !m_request.usesCachedTopicIds && !m_request.isInternal && m_session.settings().negotiate;
    if (readsIds && !m_topicNames.empty()) {
        readTopicIds(*result);
    } else if (!encoded) {
        fail(encoded.error());
    } else {
        lookUp();
    }
}

// A topic may have been created, or deleted and created again, since the cluster's metadata was read.
void SendJob::readTopicIds(const std::shared_ptr<const BrokerVersions>& versions) {
    const auto flow = std::make_shared<TopicIdFlow>(m_session.flowContext(m_home), m_topicNames);
    const auto done = [this, flow, versions] {
        m_topics = flow->outcome().value_or(std::vector<TopicInfo>());
        if (pool() == m_session.pool()) {
            m_session.updateTopicIds(m_topics);
        }
        const auto encoded = flow->outcome().and_then([&](const auto&) { return encode(versions.get()); });
        encoded ? lookUp() : fail(encoded.error());
    };
    runFlow(*pool(), flow, whileRunning(done));
}

Result<std::int16_t> SendJob::chooseVersion(const BrokerVersions* versions) const {
    if (m_request.version) {
        return *m_request.version;
    }
    if (m_session.registry().api(m_request.apiKey) == nullptr) {
        return failure(MessageId::UnknownApiKey, {std::to_string(m_request.apiKey)});
    }
    const SchemaChoice& choice = m_session.settings().schemas;
    const OwnVersions own = ownVersions(m_session.registry(), m_request.apiKey, choice);
    const ApiUsability usability = apiUsability(
        m_session.registry(), versions != nullptr ? *versions : BrokerVersions(), m_request.apiKey, choice);
    // An API that the broker does not list is sent all the same: its reaction is what one wants to see.
    const std::int16_t usable = m_request.isInternal
                                    ? ownRequestVersion(m_session.registry(), versions, m_request.apiKey, choice)
                                    : usability.highest;
    const std::int16_t version = usable >= 0 ? usable : own.latestStable;
    if (version >= 0 || own.range.isEmpty()) {
        return version;
    }
    const std::string where =
        choice.release.empty() ? std::string("the definitions have") : "release " + choice.release + " has";
    return failure(MessageId::NoCommonVersion,
                   {m_session.registry().api(m_request.apiKey)->name,
                    fmt::format(" ({}{} only {}, unstable)", versions != nullptr ? listedText(usability) + ", " : "",
                                where, own.range.toString())});
}

// What there is to say about a version that nobody named.
void SendJob::noteVersion(const BrokerVersions* versions) {
    if (m_request.version || m_request.rawFrame || versions == nullptr) {
        return;
    }
    const auto warn = [this](MessageId id, std::vector<std::string> arguments) {
        m_remarks.push_back({Severity::Warning, id, std::move(arguments), {}, {}});
    };
    if (versions->failure) {
        warn(versions->failure->id, versions->failure->arguments);
        return;
    }
    if (versions->errorCode != 0) {
        warn(MessageId::ApiVersionsRefused, {m_session.registry().errorName(versions->errorCode)});
        return;
    }
    if (versions->apis.empty()) {
        warn(MessageId::NoApisListed, {});
        return;
    }
    const ApiUsability usability =
        apiUsability(m_session.registry(), *versions, m_request.apiKey, m_session.settings().schemas);
    if (usability.highest < 0) {
        warn(MessageId::NoCommonVersion,
             {m_session.registry().api(m_request.apiKey)->name,
              fmt::format(" ({}): sent as version {}, the latest client version", listedText(usability), m_version)});
    }
}

// Who leaves negotiation out may want to see what a broker does with a version that nobody has.
std::int16_t SendJob::layoutVersionOf(std::int16_t version) const {
    const ClusterSettings& settings = m_session.settings();
    const OwnVersions own = ownVersions(m_session.registry(), m_request.apiKey, settings.schemas);
    return settings.negotiate ? version : own.nearest(version);
}

Result<DraftWithRemarks> SendJob::makeBody(const MessageLayout& layout, const BrokerVersions* versions) {
    const auto cluster = withTopicIds(m_session.view().snapshot, m_topics);
    // Only brokers serve Produce.
    const bool lacksProduce = versions != nullptr && !versions->apis.empty() && !versions->api(api_key::kProduce);
    auto body = givenBody(m_session.registry(), m_request, layout, m_session.settings().limits, cluster.get(),
                          cluster != nullptr ? cluster->fromController : lacksProduce);
    if (body && !std::holds_alternative<MinimalBody>(m_request.body)) {
        const auto diagnostics = std::back_inserter(body->diagnostics);
        m_topicNames = namesSentAsIds(body->draft.root, layout.version);
        std::ranges::move(resolveTopicNames(body->draft.root, layout.version, cluster.get()), diagnostics);
        std::ranges::move(validateDraft(layout, body->draft), diagnostics);
    }
    return body;
}

Result<void> SendJob::encode(const BrokerVersions* versions) {
    const auto composed = m_compose ? m_compose(versions, m_request) : Result<void>();
    const auto version = composed.and_then([&] { return chooseVersion(versions); });
    if (!version) {
        return std::unexpected(version.error());
    }
    const std::int16_t layoutVersion = layoutVersionOf(*version);
    const auto layout = m_session.registry().request(m_request.apiKey, layoutVersion, m_session.settings().schemas);
    if (!layout) {
        return std::unexpected(layout.error());
    }
    Result<DraftWithRemarks> body = makeBody(**layout, versions);
    if (auto valid = body.and_then([](const auto& made) { return refuseUnwritableNulls(made.draft.root); }); !valid) {
        return valid;
    }
    m_remarks = std::move(body->diagnostics);
    m_version = *version;
    noteVersion(versions);
    if (layoutVersion != m_version) {
        m_remarks.push_back({Severity::Warning,
                             MessageId::FormOfOtherVersion,
                             {(*layout)->spec->name, std::to_string(m_version), std::to_string(layoutVersion)},
                             {},
                             {}});
    }
    const ValueDraft* header = m_request.header ? &*m_request.header : nullptr;
    auto frame = makeRequestFrame(
        m_session.registry(),
        {m_request.apiKey, layoutVersion, m_session.settings().clientId, header, &body->draft, m_version},
        m_session.settings().schemas);
    if (!frame) {
        return std::unexpected(frame.error());
    }
    m_frame = std::move(*frame);
    m_tree = decodeRequestFrame(m_session.registry(), m_frame.bytes, m_session.settings().schemas,
                                m_session.settings().limits);
    return refuseChange();
}

Result<void> SendJob::encodeRaw() {
    m_frame = {std::make_shared<const ByteBuffer>(*m_request.rawFrame), true};
    m_tree = decodeRequestFrame(m_session.registry(), m_frame.bytes, m_session.settings().schemas,
                                m_session.settings().limits);
    const FrameFacts facts = frameFacts(*m_frame.bytes);
    m_request.apiKey = facts.apiKey.value_or(m_request.apiKey);
    m_version = facts.apiVersion.value_or(-1);
    return refuseChange();
}

bool SendJob::mayMakeTopics() const {
    return m_assumesTopics || (m_request.mayMakeTopics && !m_session.settings().readOnly);
}

// Judged by what goes out: raw bytes and forced fields may hold several requests.
Result<void> SendJob::refuseChange() const {
    const ClusterSettings& settings = m_session.settings();
    const Result<void> faithful =
        refuseMisleadingWrite(m_remarks).and_then([this] { return refuseMaskedSecret(bodyOf(m_tree)); });
    if (m_endsAtTarget || (!settings.readOnly && m_request.mayChange && faithful)) {
        return {};
    }
    const auto change = changeByRawBytes(m_session.registry(), *m_frame.bytes, settings.schemas, settings.limits);
    if (!change) {
        return {};
    }
    if (!settings.readOnly) {
        return faithful ? failure(MessageId::ChangeNotAllowed, {change->sentence()}) : faithful;
    }
    return change->what.empty()
               ? failure(MessageId::Other, {fmt::format("{}: refused in read-only mode", change->sentence())})
               : failure(MessageId::ReadOnlyRefused, {change->subject});
}

void SendJob::lookUp() {
    RequestTarget target = m_request.target;
    const bool isAuto = target.kind == TargetKind::Auto;
    if (isAuto && m_session.view().snapshot != nullptr) {
        target = autoTarget(m_session.registry(), m_request.apiKey, m_version, bodyOf(m_tree));
    }
    // Whoever was cancelled or is late asks no more either.
    const auto isLate = [this, self = shared_from_this()] {
        return isOver() || currentTime().steadyNs >= m_lookUpUntilNs;
    };
    const auto routing =
        std::make_shared<LookupFlow>(m_session.flowContext(m_home),
                                     LookupFlow::Options{m_session.view().snapshot, isAuto, isLate}, std::move(target));
    checkLookUps(mayMakeTopics() ? std::vector<CoordinatorLookUp>() : doubtfulLookUps(*routing), routing);
}

// Those of the routing and of every frame, where the topic is not known to exist. Without metadata only read-only mode
// and our own reads ask for some: else the request is meant to be the first thing that the cluster hears.
std::vector<CoordinatorLookUp> SendJob::doubtfulLookUps(const LookupFlow& routing) const {
    const ClusterSettings& settings = m_session.settings();
    const ClusterSnapshot* snapshot = m_session.view().snapshot.get();
    const bool mayBeElsewhere = pool() != m_session.pool();
    std::vector<CoordinatorLookUp> doubtful;
    const auto consider = [&](std::optional<CoordinatorLookUp> made) {
        if (made && (snapshot != nullptr ? mayBeElsewhere || !topicMadeByLookUp(snapshot, made->coordinator).empty()
                                         : settings.readOnly || m_request.isInternal)) {
            doubtful.push_back(std::move(*made));
        }
    };
    for (ByteBuffer& frame : splitRequests(*m_frame.bytes)) {
        const int apiKey = frameFacts(frame).apiKey.value_or(-1);
        const auto tree = decodeRequestFrame(m_session.registry(), std::make_shared<const ByteBuffer>(std::move(frame)),
                                             settings.schemas, settings.limits);
        consider(lookUpBy(m_session.registry(), apiKey, bodyOf(tree)));
    }
    consider(routing.coordinatorLookUp());
    return doubtful;
}

void SendJob::checkLookUps(std::vector<CoordinatorLookUp> lookUps, const std::shared_ptr<LookupFlow>& routing) {
    const ClusterSettings& settings = m_session.settings();
    const auto self = shared_from_this();
    if (lookUps.empty()) {
        runFlow(*pool(), routing, whileRunning([this, routing] {
            routing->outcome() ? targetFound(*routing->outcome()) : fail(routing->outcome().error().error);
        }));
        return;
    }
    const auto check = std::make_shared<CoordinatorTopicFlow>(m_session.flowContext(m_home), std::move(lookUps.back()),
                                                              settings.readOnly);
    lookUps.pop_back();
    // Without negotiation the request stays the first on its connection.
    ConnectionPool* const ownPool = settings.negotiate ? nullptr : m_session.newPool();
    runFlow(ownPool != nullptr ? *ownPool : *pool(), check, [self, ownPool, check, lookUps, routing] {
        if (ownPool != nullptr) {
            ownPool->deleteLater();
        }
        if (!check->outcome()) {
            self->fail(check->outcome().error());
        } else if (!self->isOver()) {
            self->checkLookUps(lookUps, routing);
        }
    });
}

void SendJob::targetFound(const ResolvedTarget& target) {
    m_target = target;
    if (m_endsAtTarget) {
        finish(routed());
        return;
    }
    if (target.brokerId >= 0) {
        pool()->nameBroker(target.endpoint, target.brokerId);
    }
    prepare(target.endpoint, &SendJob::targetPrepared);
}

void SendJob::targetPrepared(const PreparedResult& result) {
    m_targetVersions = *result;
    const bool mayDiffer = !m_request.rawFrame && !m_request.version && m_target.endpoint != m_home;
    if (mayDiffer) {
        if (const auto encoded = encode(result->get()); !encoded) {
            fail(encoded.error());
            return;
        }
    }
    sendFrame();
}

// The address of an internal request comes from a response, not from the user.
ConnectionPool* SendJob::pool() const {
    const bool isNamed = m_request.target.kind == TargetKind::Address && !m_request.isInternal;
    return isNamed ? m_session.poolForAddress(m_request.target.address) : m_session.pool();
}

ConnectionPool* SendJob::sendingPool() const {
    return m_ownPool != nullptr ? m_ownPool : pool();
}

// Bytes whose size prefix is wrong are one malformed request, however a broker cuts them.
std::vector<std::shared_ptr<const ByteBuffer>> SendJob::frames() const {
    if (!m_request.rawFrame) {
        return {m_frame.bytes};
    }
    std::vector<std::shared_ptr<const ByteBuffer>> whole;
    for (ByteBuffer& piece : wholeRequests(*m_frame.bytes)) {
        whole.push_back(std::make_shared<const ByteBuffer>(std::move(piece)));
    }
    return whole.empty() ? std::vector{m_frame.bytes} : whole;
}

void SendJob::sendFrame() {
    if (m_beforeSending && !m_beforeSending()) {
        cancel();
        return;
    }
    if (m_request.delivery != Delivery() || m_request.hasOwnConnection) {
        // Where nothing may precede the request, targetFound() has verified the address on the usual connection.
        const bool negotiates = !m_request.delivery.skipsApiVersions;
        m_ownPool =
            negotiates && pool() == m_session.pool() ? m_session.newPool() : m_session.newUnverifiedPool(negotiates);
    }
    const auto all = frames();
    m_unanswered = all.size();
    for (const auto& frame : all) {
        OutgoingRequest request;
        request.frame = frame;
        request.ownCorrelationId = !m_frame.correlationIdGiven && frame->size() >= kFrameHeadBytes;
        request.internal = m_request.isInternal;
        request.annotation = annotationOf(m_request);
        request.deadlineNs = m_deadlineNs;
        request.patienceMs = m_timeoutMs;
        request.pace = m_request.delivery.pace;
        request.isFollowed = frame != all.back();
        const auto take = [self = shared_from_this(), isFirst = m_tokens.empty()](const AnsweredResult& result) {
            if (isFirst) {
                self->m_first = result;
            }
            if (--self->m_unanswered == 0 && !self->isOver()) {
                self->answered(*self->m_first);
            }
        };
        m_tokens.push_back(sendingPool()->send(m_target.endpoint, std::move(request), take));
    }
}

SendResult SendJob::routed() const {
    SendResult sent;
    const ClusterSnapshot* snapshot = m_session.view().snapshot.get();
    const BrokerInfo* known = snapshot != nullptr ? snapshot->broker(m_target.brokerId) : nullptr;
    if (known != nullptr) {
        sent.broker = *known;
    }
    sent.broker.id = m_target.brokerId;
    sent.broker.endpoint = m_target.endpoint;
    sent.routing = m_target.sentence;
    return sent;
}

void SendJob::answered(const AnsweredResult& result) {
    if (!result) {
        fail(result.error().error);
        return;
    }
    const bool isOwnVersion = m_request.isInternal && (m_compose || !m_request.version) && !m_request.rawFrame;
    if (isOwnVersion && fallBack(m_session.registry(), m_targetVersions.get(), m_session.settings().schemas, result) &&
        encode(m_targetVersions.get())) {
        m_tokens.clear();
        sendFrame();
        return;
    }
    SendResult sent = routed();
    sent.exchange = *result;
    sent.remarks = m_remarks;
    // Whoever names a broker knows that it is one of several.
    const auto& cluster = m_session.view().snapshot;
    if (cluster != nullptr && m_request.target.kind == TargetKind::Auto) {
        if (auto note = coverageNote(m_session.registry(), m_request.apiKey, m_version, bodyOf(m_tree), *cluster)) {
            sent.remarks.push_back(std::move(*note));
        }
    }
    sent.followers = m_tokens.size() - 1;
    decodeAndFinish(std::move(sent));
}

void SendJob::decodeAndFinish(SendResult sent) {
    const auto decode = [&registry = m_session.registry(), schemas = m_session.settings().schemas,
                         limits = m_session.settings().limits](SendResult& result) {
        result.request = requestTree(registry, *result.exchange, schemas, limits);
        result.response = responseTree(registry, *result.exchange, schemas, limits);
    };
    if (sent.exchange->requestBytes() + sent.exchange->responseBytes() <= kMaxBytesDecodedInline) {
        decode(sent);
        finish(std::move(sent));
        return;
    }
    // The job must not be destroyed on the worker, hence the weak pointer.
    m_session.workers().start([decode, sent = std::move(sent), session = &m_session, job = weak_from_this()]() mutable {
        decode(sent);
        const auto done = [job, sent = std::move(sent)] {
            if (const auto running = job.lock()) {
                running->finish(sent);
            }
        };
        QMetaObject::invokeMethod(session, done, Qt::QueuedConnection);
    });
}

void SendJob::fail(const Error& error) {
    finish(std::unexpected(error));
}

void SendJob::release(const Result<SendResult>& /*result*/) {
    if (m_ownPool != nullptr) {
        std::exchange(m_ownPool, nullptr)->deleteLater();
    }
}

}  // namespace brokerscope
