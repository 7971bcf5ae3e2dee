#pragma once

#include "core/exchange/connection/exchange_summarizer.h"
#include "core/exchange/exchange_store.h"
#include "core/exchange/recording/exchange_queue.h"
#include "core/proxy/fault_rule.h"
#include "core/proxy/proxy_settings.h"
#include "core/proxy/proxy_status.h"

#include <QThread>

#include <map>

namespace brokerscope {

class ProxyServer;

// A proxy between clients and a cluster, running until it is destroyed. One thread forwards; another summarizes the
// exchanges and appends them to the store, each with its client's address. Needs a QCoreApplication, but no event loop
// in the caller's thread. The functions wait for the forwarding thread, and may be called from any other.
class Proxy {
public:
    // Errors: kProxyCannotListen; those of the upstream's key stores.
    static Result<std::unique_ptr<Proxy>> start(ProxySettings settings, std::shared_ptr<ExchangeStore> store,
                                                std::vector<FaultRule> rules = {});
    ~Proxy();
    Proxy(const Proxy&) = delete;
    Proxy& operator=(const Proxy&) = delete;

    void setRules(std::vector<FaultRule> rules);
    void setReadOnly(bool readOnly);
    // Forwards a request of ProxyStatus::paused, or `edited` in its place; nothing if it is no longer paused.
    void resume(const Exchange& paused, const FrameBytes& edited = nullptr);
    ProxyStatus status() const;

private:
    Proxy(const ClusterSettings& upstream, std::shared_ptr<ExchangeStore> store);

    void runInThread(const std::function<void()>& work) const;
    void summarize(Exchange exchange);

    const ClusterSettings m_upstream;
    const SchemaRegistry& m_registry;
    const std::shared_ptr<ExchangeStore> m_store;
    std::shared_ptr<TopicNames> m_topicNames;
    std::map<ConnectionId, ExchangeSummarizer> m_summarizers;  // the queue's thread uses them
    ExchangeQueue m_queue;
    QThread m_thread;
    std::unique_ptr<QObject> m_context;     // lives in m_thread
    std::unique_ptr<ProxyServer> m_server;  // the same
};

// "HOST:PORT", or a port alone for loopback; port 0 is allowed. Errors: InvalidValue.
Result<Endpoint> parseListenAddress(std::string text);

// The context for TLS towards clients, with a new self-signed certificate for loopback and `host`. The certificate is
// written to `certificateFile`, for the clients to trust; its key stays in memory. Errors: FileUnwritable, BadConfig.
Result<std::shared_ptr<const TlsContext>> generatedClientTls(const std::string& host,
                                                             const std::string& certificateFile);
// The same with a key store (PEM, PKCS #12 or JKS); `keyFile` is empty where that has the key. Errors: as TlsContext's.
Result<std::shared_ptr<const TlsContext>> givenClientTls(const std::string& keyStore, const std::string& keyFile,
                                                         const std::string& password);

}  // namespace brokerscope
