#include "ui/pages/traffic/proxy/proxy_form.h"

#include "core/proxy/proxy.h"
#include "core/security/security_error.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/save_path.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QInputDialog>
#include <QLabel>
#include <QLineEdit>

namespace brokerscope {
namespace {

enum ClientTlsChoice : int { NoClientTls, GeneratedCertificate, GivenKeyStore };

}  // namespace

ProxyForm::ProxyForm(QWidget* parent)
    : QWidget(parent)
    , m_listen(new QLineEdit(QString::fromStdString(ProxySettings().listen.toString()), this))
    , m_advertised(new QLineEdit(this))
    , m_tls(new QComboBox(this))
    , m_passesSasl(new QCheckBox(tr("Pass SASL through"), this))
    , m_allowsRemote(new QCheckBox(tr("Allow remote"), this)) {
    m_listen->setToolTip(tr("The port for bootstrap; a broker gets this port plus its ID"));
    m_advertised->setPlaceholderText(tr("same host"));
    m_advertised->setToolTip(tr("The host name that clients are given, such as host.docker.internal"));
    m_tls->addItems({tr("Off"), tr("New certificate"), tr("Key store")});
    m_tls->setToolTip(tr("TLS between the clients and the proxy"));
    m_passesSasl->setToolTip(tr("Clients log in themselves, instead of the proxy with the profile's credentials"));
    m_allowsRemote->setToolTip(tr("Allow an address other than loopback. Whoever reaches it uses your credentials"));
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    for (const auto& [text, field] : {std::pair<QString, QWidget*>{tr("Listen on"), m_listen},
                                      {tr("Advertise"), m_advertised},
                                      {tr("TLS"), m_tls}}) {
        auto* label = new QLabel(text, this);
        label->setBuddy(field);
        field->setAccessibleName(text);
        layout->addWidget(label);
        layout->addWidget(field);
    }
    layout->addWidget(m_passesSasl);
    layout->addWidget(m_allowsRemote);
}

Result<ProxySettings> ProxyForm::settings(const ClusterSettings& upstream) {
    const std::string advertised = m_advertised->text().trimmed().toStdString();
    return parseListenAddress(m_listen->text().trimmed().toStdString()).and_then([&](const Endpoint& listen) {
        return askForTls(advertised.empty() ? listen.host : advertised)
            .transform([&](std::shared_ptr<const TlsContext> tls) {
                return ProxySettings{
                    upstream,      listen, advertised, m_allowsRemote->isChecked(), m_passesSasl->isChecked(),
                    std::move(tls)};
            });
    });
}

Result<std::shared_ptr<const TlsContext>> ProxyForm::askForTls(const std::string& host) {
    if (m_tls->currentIndex() == NoClientTls) {
        return nullptr;
    }
    const bool isGenerated = m_tls->currentIndex() == GeneratedCertificate;
    const std::string path =
        (isGenerated
             ? askForSavePath(this, {tr("Save the certificate for the clients to trust"), QStringLiteral("proxy.pem"),
                                     tr("Certificates (*.pem)"), QStringLiteral("pem")})
             : QFileDialog::getOpenFileName(this, tr("Choose a key store with the proxy's certificate and key")))
            .toStdString();
    if (path.empty()) {
        return failure(MessageId::Cancelled);
    }
    auto tls = isGenerated ? generatedClientTls(host, path) : givenClientTls(path, {}, {});
    if (!tls && (tls.error().id == MessageId::StorePassword || tls.error().id == MessageId::KeyPassword)) {
        const QString password = QInputDialog::getText(this, tr("Key store"), tr("Password"), QLineEdit::Password);
        tls = givenClientTls(path, {}, password.toStdString());
    }
    return tls;
}

}  // namespace brokerscope
