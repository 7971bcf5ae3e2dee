#include "core/proxy/proxy.h"

#include "core/base/files/output_file.h"
#include "core/net/login/connection_security.h"
#include "core/proxy/proxy_machine.h"
#include "core/proxy/proxy_server.h"
#include "core/security/tls/self_signed.h"

namespace brokerscope {
namespace {

constexpr ExchangeQueueLimits kViewQueueLimits{20'000, 67'108'864};
// Beyond that the oldest connection's fetch session and producer sequences are forgotten.
constexpr std::size_t kMaxSummarizers = 4096;

Result<std::shared_ptr<const TlsContext>> serverContext(TlsSettings settings) {
    settings.verifyCertificate = false;
    return TlsContext::create(std::move(settings));
}

}  // namespace

Proxy::Proxy(const ClusterSettings& upstream, std::shared_ptr<ExchangeStore> store)
    : m_upstream(upstream)
    , m_registry(upstream.registry != nullptr ? *upstream.registry : SchemaRegistry::embedded())
    , m_store(std::move(store))
    , m_queue(kViewQueueLimits, [this](const Exchange& exchange) { summarize(exchange); })
    , m_context(std::make_unique<QObject>()) {
    m_thread.setObjectName(QStringLiteral("proxy"));
    m_context->moveToThread(&m_thread);
    m_thread.start();
}

Proxy::~Proxy() {
    runInThread([this] { m_server.reset(); });
    m_thread.quit();
    m_thread.wait();
    m_queue.close();
}

Result<std::unique_ptr<Proxy>> Proxy::start(ProxySettings settings, std::shared_ptr<ExchangeStore> store,
                                            std::vector<FaultRule> rules) {
    if (const auto& security = settings.upstream.security; security != nullptr && !security->tlsContext()) {
        return std::unexpected(security->tlsContext().error());
    }
    std::unique_ptr<Proxy> proxy(new Proxy(settings.upstream, std::move(store)));
    Result<void> listening;
    proxy->runInThread([&, self = proxy.get()] {
        self->m_server =
            std::make_unique<ProxyServer>(self->m_registry, std::move(settings), [self](Exchange exchange) {
                return self->m_queue.put(std::make_shared<const Exchange>(std::move(exchange)));
            });
        self->m_topicNames = self->m_server->topicNames();
        self->m_server->setRules(std::move(rules));
        listening = self->m_server->listen();
    });
    return listening.transform([&proxy] { return std::move(proxy); });
}

void Proxy::runInThread(const std::function<void()>& work) const {
    QMetaObject::invokeMethod(m_context.get(), work, Qt::BlockingQueuedConnection);
}

void Proxy::setRules(std::vector<FaultRule> rules) {
    runInThread([&] { m_server->setRules(std::move(rules)); });
}

void Proxy::setReadOnly(bool readOnly) {
    runInThread([&] { m_server->setReadOnly(readOnly); });
}

void Proxy::resume(const Exchange& paused, const FrameBytes& edited) {
    runInThread([&] { m_server->resume(paused, edited); });
}

ProxyStatus Proxy::status() const {
    ProxyStatus status;
    runInThread([&] { status = m_server->status(); });
    return status;
}

void Proxy::summarize(Exchange exchange) {
    // The broker's side of an altered exchange repeats its sequence numbers and fetch epoch.
    const ConnectionId stream = exchange.internal ? ConnectionId::None : exchange.connection;
    if (exchange.internal || (m_summarizers.size() >= kMaxSummarizers && !m_summarizers.contains(stream))) {
        m_summarizers.erase(exchange.internal ? stream : m_summarizers.begin()->first);
    }
    ExchangeSummarizer& summarizer =
        m_summarizers.try_emplace(stream, m_registry, m_upstream.schemas, m_upstream.limits, m_topicNames)
            .first->second;
    summarizeProxied(summarizer, exchange);
    m_store->append(std::move(exchange));
}

Result<Endpoint> parseListenAddress(std::string text) {
    if (const std::size_t colon = text.rfind(':');
        colon == 0 || text.find_first_not_of("0123456789") == std::string::npos) {
        text.insert(0, colon == 0 ? "127.0.0.1" : "127.0.0.1:");
    }
    if (!text.ends_with(":0")) {
        return Endpoint::parse(text);
    }
    text.back() = '1';
    return Endpoint::parse(text).transform([](const Endpoint& address) { return Endpoint{address.host, 0}; });
}

Result<std::shared_ptr<const TlsContext>> generatedClientTls(const std::string& host,
                                                             const std::string& certificateFile) {
    return makeSelfSigned({"localhost", "127.0.0.1", "::1", host}).and_then([&](const SelfSigned& identity) {
        TlsSettings settings;
        settings.identity.pem = identity.certificatePem;
        settings.key.pem = identity.keyPem;
        return saveFile(certificateFile, asBytes(identity.certificatePem)).and_then([&] {
            return serverContext(std::move(settings));
        });
    });
}

Result<std::shared_ptr<const TlsContext>> givenClientTls(const std::string& keyStore, const std::string& keyFile,
                                                         const std::string& password) {
    TlsSettings settings;
    settings.identity = {keyStore, {}, password};
    settings.key = {keyFile, {}, password};
    return serverContext(std::move(settings));
}

}  // namespace brokerscope
