#include "ui/parts/diagnosis_dialog.h"

#include "core/workbench/client_settings.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/first_size.h"
#include "ui/widgets/message_bar.h"

#include <QClipboard>
#include <QDialogButtonBox>
#include <QGuiApplication>
#include <QHeaderView>
#include <QPushButton>
#include <QRegularExpression>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

constexpr QSize kDiagnosisSize(960, 680);

QString stepTitle(ConnectionStep step) {
    constexpr std::array kTitles{QT_TRANSLATE_NOOP("brokerscope::DiagnosisDialog", "Configuration"),
                                 "DNS",
                                 "TCP",
                                 "TLS",
                                 "ApiVersions",
                                 QT_TRANSLATE_NOOP("brokerscope::DiagnosisDialog", "Token"),
                                 "SASL",
                                 "Metadata",
                                 QT_TRANSLATE_NOOP("brokerscope::DiagnosisDialog", "Advertised brokers")};
    return DiagnosisDialog::tr(kTitles[static_cast<std::size_t>(step)]);
}

// "cipherSuite" as "Cipher suite", "sessionLifetimeMs" as "Session lifetime (ms)".
QString detailTitle(const std::string& name) {
    static const QRegularExpression s_capital(QStringLiteral("([A-Z])"));
    const QString words = QString::fromStdString(name).replace(s_capital, QStringLiteral(" \\1")).toLower();
    return words.left(1).toUpper() + words.mid(1).replace(QStringLiteral(" ms"), QStringLiteral(" (ms)"));
}

}  // namespace

DiagnosisDialog::DiagnosisDialog(Result<ClusterSettings> settings, QWidget* parent)
    : QDialog(parent), m_messages(new MessageBar(this)), m_steps(new QTreeWidget(this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Connection test"));
    m_steps->setAccessibleName(tr("Connection steps"));
    m_steps->setHeaderLabels({tr("Step"), tr("Result")});
    m_steps->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_steps->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(buttons->addButton(tr("Copy"), QDialogButtonBox::ActionRole), &QPushButton::clicked, this,
            [this] { QGuiApplication::clipboard()->setText(asPlainText()); });
    auto* layout = new QVBoxLayout(this);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_messages);
    layout->addWidget(m_steps, 1);
    layout->addWidget(buttons);
    resize(firstSize(kDiagnosisSize, *this));
    m_messages->showMessage(StatusKind::Info, tr("Connecting…"));
    m_work.start(
        this,
        [settings = std::move(settings)](const CancelToken& cancel) { return diagnoseConnection(settings, cancel); },
        std::bind_front(&DiagnosisDialog::showDiagnosis, this));
}

void diagnoseAddress(QWidget* parent, const QString& address) {
    auto settings = parseBootstrapServers(address.toStdString()).transform([](std::vector<Endpoint> servers) {
        ClusterSettings plain;
        plain.bootstrap = std::move(servers);
        return plain;
    });
    (new DiagnosisDialog(std::move(settings), parent))->open();
}

void DiagnosisDialog::showDiagnosis(const ConnectionDiagnosis& diagnosis) {
    for (const DiagnosisStep& step : diagnosis.steps) {
        const QString result = step.ok ? tr("OK, %1 ms") : tr("Failed after %1 ms");
        auto* row = new QTreeWidgetItem(m_steps, {stepTitle(step.step), result.arg(step.milliseconds, 0, 'f', 1)});
        row->setIcon(0, step.ok ? icon(QStringLiteral("ok"), IconRole::Ok)
                                : icon(QStringLiteral("error"), IconRole::Error));
        for (const auto& [name, value] : step.details) {
            QString title = detailTitle(name);
            for (const std::string& line : stepValueLines(value)) {
                new QTreeWidgetItem(row, {std::exchange(title, {}), QString::fromStdString(line)});
            }
        }
        row->setExpanded(!step.ok || step.step == ConnectionStep::Tls || step.step == ConnectionStep::Sasl);
    }
    for (const FailureCause& warning : diagnosis.warnings) {
        auto* row = new QTreeWidgetItem(m_steps, {tr("Warning"), QString::fromStdString(warning.message)});
        row->setIcon(0, icon(QStringLiteral("warning"), IconRole::Warning));
        new QTreeWidgetItem(row, {tr("Next step"), QString::fromStdString(warning.nextStep)});
        row->setExpanded(true);
    }
    if (diagnosis.cause) {
        m_messages->showMessage(StatusKind::Error, QString::fromStdString(diagnosis.cause->message),
                                QString::fromStdString(diagnosis.cause->nextStep));
    } else if (!diagnosis.warnings.empty()) {
        m_messages->showMessage(StatusKind::Warning,
                                tr("Connected. %1.").arg(QString::fromStdString(diagnosis.warnings.front().message)),
                                QString::fromStdString(diagnosis.warnings.front().nextStep));
    } else {
        m_messages->showMessage(StatusKind::Ok, tr("Connection successful."));
    }
    Q_EMIT diagnosed(diagnosis);
}

QString DiagnosisDialog::asPlainText() const {
    QStringList lines{m_messages->cause(), m_messages->nextStep()};
    for (QTreeWidgetItemIterator row(m_steps); *row != nullptr; ++row) {
        lines.append(QString((*row)->parent() != nullptr ? 4 : 0, u' ') + (*row)->text(0).leftJustified(22) +
                     (*row)->text(1));
    }
    return lines.join(u'\n');
}

}  // namespace brokerscope
