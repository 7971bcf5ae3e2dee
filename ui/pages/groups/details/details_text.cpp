#include "ui/pages/groups/details/details_text.h"

#include "core/text/formats/assignment_text.h"
#include "ui/pages/groups/overview/compact_font.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"

#include <QEvent>
#include <QPainter>
#include <QScrollBar>

#include <utility>

namespace brokerscope {
namespace {

QString detailHtml(const std::string& text) {
    return QString::fromStdString(escapedName(text)).toHtmlEscaped();
}

QString colouredDetail(const QColor& colour, const QString& html) {
    return QStringLiteral("<span style='color:%1'>%2</span>").arg(colour.name(), html);
}

QString detailParagraph(const QString& text, const QString& style) {
    return text.isEmpty()
               ? QString()
               : QStringLiteral("<div style='margin:3px 1px;%1'>%2</div>").arg(style, detailHtml(text.toStdString()));
}

}  // namespace

DetailsText::DetailsText(const QString& accessibleName, QWidget* parent) : QTextBrowser(parent) {
    setFrameShape(QFrame::NoFrame);
    setOpenLinks(false);
    setAccessibleName(accessibleName);
    document()->setDocumentMargin(Metrics::Spacing);
    document()->setDefaultFont(compactFont());
    connect(this, &QTextBrowser::anchorClicked, this, [this](const QUrl& link) {
        const std::size_t at = link.path().toUInt();
        if (link.scheme() == u"fold") {
            if (m_unfolded.erase(at) == 0) {
                m_unfolded.insert(at);
            }
            showHtml();
        } else if (at < m_links.size()) {
            Q_EMIT evidenceWanted(EventEvidence(m_links[at]));
        }
    });
}

void DetailsText::setDetails(std::vector<SelectionDetails> sections, SharedTimeline timeline) {
    if (sections.empty() || m_sections.empty() || sections.front().title != m_sections.front().title) {
        verticalScrollBar()->setValue(0);
        m_unfolded.clear();
    } else if (hasFocus() && textCursor().hasSelection()) {
        return;  // the user is copying text, or is on a link
    }
    m_sections = std::move(sections);
    m_timeline = std::move(timeline);
    showHtml();
}

QString DetailsText::rowsHtml(const SelectionDetails& details) {
    const Palette& colours = Palette::of(palette());
    QString html;
    for (const RebalanceRow& row : details.rows) {
        QString text = QString::fromStdString(row.text);
        if (m_timeline != nullptr) {
            text = m_names.shortened(*m_timeline, text);
        }
        text = detailHtml(text.toStdString());
        QString value = colouredDetail(row.isPressing ? colours.warning : colours.text, text);
        if (row.evidence) {
            value = QStringLiteral("<a style='color:%1;text-decoration:none' href='evidence:%2'>%3</a>")
                        .arg(colours.accent.name(), QString::number(m_links.size()), text);
            m_links.push_back(*row.evidence);
        } else if (row.member != MemberIndex::None) {
            value.prepend(colouredDetail(m_tints.colourOf(m_timeline, row.member), QStringLiteral("■ ")));
        }
        html += QStringLiteral("<tr><td style='white-space:pre;padding-right:14px'>%1</td>"
                               "<td><span title=\"%2\">%3</span></td></tr>")
                    .arg(colouredDetail(colours.muted, detailHtml(row.label)), detailHtml(row.note), value);
    }
    return html.isEmpty() ? html : QStringLiteral("<table cellspacing='0' cellpadding='1'>%1</table>").arg(html);
}

void DetailsText::showHtml() {
    const Palette& colours = Palette::of(palette());
    m_links.clear();
    QString html;
    for (std::size_t at = 0; at < m_sections.size(); ++at) {
        const SelectionDetails& details = m_sections[at];
        const QColor advice = details.isWarning ? colours.warning : colours.text;
        const QString title =
            html.isEmpty() ? QStringLiteral("font-weight:bold") : QStringLiteral("font-weight:bold;margin-top:10px");
        const bool isOpen = !details.isFolded || m_unfolded.contains(at);
        if (details.isFolded) {
            html +=
                QStringLiteral("<div style='margin:6px 1px 3px'><a style='color:%1;text-decoration:none' "
                               "href='fold:%2'>%3 %4</a></div>")
                    .arg(colours.muted.name(), QString::number(at), isOpen ? QStringLiteral("▾") : QStringLiteral("▸"),
                         detailHtml(details.title.toStdString()));
        } else {
            html += detailParagraph(details.title, title);
        }
        if (isOpen) {
            html += detailParagraph(details.lead, {}) +
                    detailParagraph(details.advice, QStringLiteral("color:") + advice.name()) + rowsHtml(details);
        }
    }
    if (html != std::exchange(m_html, html)) {
        // A countdown must not scroll away what is read.
        const int scrolled = verticalScrollBar()->value();
        setHtml(html);
        verticalScrollBar()->setValue(scrolled);
    }
}

std::optional<EventEvidence> DetailsText::firstEvidence() const {
    return m_links.empty() ? std::nullopt : std::optional(m_links.front());
}

bool DetailsText::isPointingAtLink() const {
    return viewport()->underMouse() && !anchorAt(viewport()->mapFromGlobal(QCursor::pos())).isEmpty();
}

// A line that does not fit at the bottom is left out, rather than cut through its letters.
void DetailsText::paintEvent(QPaintEvent* event) {
    QTextBrowser::paintEvent(event);
    const QRect area = viewport()->rect();
    const QRect line = cursorRect(cursorForPosition({area.center().x(), area.bottom()}));
    if (line.top() < area.bottom() && line.bottom() > area.bottom()) {
        QPainter(viewport()).fillRect(area.adjusted(0, line.top(), 0, 0), palette().base());
    }
}

void DetailsText::scrollContentsBy(int dx, int dy) {
    QTextBrowser::scrollContentsBy(dx, dy);
    viewport()->update();  // the line that was left out has moved
}

void DetailsText::changeEvent(QEvent* event) {
    QTextBrowser::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) {
        showHtml();
    } else if (event->type() == QEvent::FontChange) {
        document()->setDefaultFont(compactFont());
    }
}

}  // namespace brokerscope
