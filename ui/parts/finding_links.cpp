#include "ui/parts/finding_links.h"
#include "core/base/strings/control_characters.h"

#include <QClipboard>
#include <QEvent>
#include <QGuiApplication>
#include <QRegularExpression>
#include <QWidget>

namespace brokerscope {
namespace {

constexpr QLatin1String kCopyCommandLink("copy");
constexpr QLatin1String kDiagnoseLink("diagnose");

}  // namespace

FindingLinks::FindingLinks(QWidget* parent) : QLabel(parent) {
    setTextFormat(Qt::RichText);
    setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    setAccessibleName(tr("Links of the finding"));
    connect(this, &QLabel::linkActivated, this, &FindingLinks::activate);
    hide();
}

void FindingLinks::activate(const QString& link) {
    if (link == kCopyCommandLink) {
        QGuiApplication::clipboard()->setText(m_next);
    } else if (link == kDiagnoseLink) {
        Q_EMIT diagnosisRequested(addressToDiagnose());
    } else {
        Q_EMIT clicked(static_cast<Link>(link.toInt()));
    }
}

QString FindingLinks::addressToDiagnose() const {
    static const QRegularExpression kCommand(QStringLiteral(R"(^bscope diagnose -b ['"]?([\w.:\[\]-]+:\d+)['"]?$)"));
    return kCommand.match(m_next).captured(1);
}

// Links get their colour when the text is parsed.
void FindingLinks::changeEvent(QEvent* event) {
    QLabel::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) {
        const QString links = text();
        clear();
        setText(links);
    }
}

void FindingLinks::setFinding(const Finding& finding, bool linksEvidence) {
    m_next = QString::fromStdString(escapedControls(finding.next, LineBreaks::Escaped));
    QStringList links;
    const auto add = [&links](bool applies, Link link, const QString& text) {
        if (applies) {
            links.append(QStringLiteral("<a href=\"%1\">%2</a>").arg(static_cast<int>(link)).arg(text));
        }
    };
    add(finding.subject.group.has_value(), Link::Timeline, tr("Timeline"));
    const bool hasFilter = finding.subject.clientId || finding.subject.group || finding.subject.topic;
    add(!finding.evidence.empty() || (hasFilter && finding.lines.empty()), Link::Traffic, tr("Traffic"));
    add(linksEvidence && finding.evidence.size() + finding.records.size() + finding.lines.size() > 0, Link::Evidence,
        finding.lines.empty() ? tr("Bytes") : tr("Log line"));
    add(finding.blockingRecords.size() == 1, Link::Record, tr("Record"));
    if (!addressToDiagnose().isEmpty()) {
        links.append(QStringLiteral("<a href=\"%1\">%2</a>").arg(kDiagnoseLink, tr("Diagnose…")));
    }
    if (!m_next.isEmpty()) {
        links.append(QStringLiteral("<a href=\"%1\">%2</a>").arg(kCopyCommandLink, tr("Copy command")));
    }
    setText(links.join(QStringLiteral(" · ")));
    setVisible(!links.isEmpty());
}

}  // namespace brokerscope
