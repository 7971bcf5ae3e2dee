#pragma once

#include "core/proxy/proxy_settings.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QLineEdit;

namespace brokerscope {

// The settings of the clients' side of the proxy. GUI thread.
class ProxyForm : public QWidget {
    Q_OBJECT

public:
    explicit ProxyForm(QWidget* parent);

    // Asks for the files that TLS needs. Errors: InvalidValue, Cancelled, and those of the key store.
    Result<ProxySettings> settings(const ClusterSettings& upstream);

    QLineEdit& listenField() const { return *m_listen; }
    QLineEdit& advertisedField() const { return *m_advertised; }

private:
    Result<std::shared_ptr<const TlsContext>> askForTls(const std::string& host);

    QLineEdit* m_listen;
    QLineEdit* m_advertised;
    QComboBox* m_tls;
    QCheckBox* m_passesSasl;
    QCheckBox* m_allowsRemote;
};

}  // namespace brokerscope
