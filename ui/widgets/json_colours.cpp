#include "ui/widgets/json_colours.h"

#include "ui/style/palette.h"

#include <QEvent>
#include <QPlainTextEdit>
#include <QSyntaxHighlighter>

#include <tuple>

namespace brokerscope {
namespace {

constexpr int kMaxColouredLetters = 500'000;  // the whole text is coloured at once

// The position behind the closing quote, or the end of the line.
int endOfJsonString(QStringView line, int firstInside) {
    int at = firstInside;
    while (at < line.size() && line[at] != u'"') {
        at += line[at] == u'\\' ? 2 : 1;
    }
    return std::min(at + 1, static_cast<int>(line.size()));
}

int endOfJsonWord(QStringView line, int first) {
    int at = first;
    while (at < line.size() && (line[at].isLetterOrNumber() || QStringView(u"+-.").contains(line[at]))) {
        ++at;
    }
    return at;
}

class JsonColours : public QSyntaxHighlighter {
public:
    explicit JsonColours(QPlainTextEdit& editor) : QSyntaxHighlighter(editor.document()), m_editor(editor) {
        editor.installEventFilter(this);
    }

protected:
    bool eventFilter(QObject* /*watched*/, QEvent* event) override {
        if (event->type() == QEvent::PaletteChange) {
            const QSignalBlocker unedited(m_editor);
            rehighlight();
        }
        return false;
    }

    void highlightBlock(const QString& line) override {
        if (document()->characterCount() > kMaxColouredLetters) {
            return;
        }
        for (const QTextLayout::FormatRange& range : jsonFormats(line, Palette::of(m_editor.palette()))) {
            setFormat(range.start, range.length, range.format);
        }
    }

private:
    QPlainTextEdit& m_editor;
};

}  // namespace

QList<QTextLayout::FormatRange> jsonFormats(QStringView line, const Palette& colours, bool beginsInString) {
    QList<QTextLayout::FormatRange> formats;
    if (line.isEmpty() || (!beginsInString && !QStringView(u" \t{[\"").contains(line.front()))) {
        return formats;
    }
    const auto add = [&formats](int begin, int end, const QColor& colour) {
        formats.append({begin, end - begin, {}});
        formats.back().format.setForeground(colour);
    };
    int end = 0;
    if (beginsInString) {
        end = endOfJsonString(line, 0);
        add(0, end, colours.ok);
    }
    for (int at = end; at < line.size(); at = std::max(end, at + 1)) {
        const bool isString = line[at] == u'"';
        end = isString ? endOfJsonString(line, at + 1) : endOfJsonWord(line, at);
        const QStringView token = line.mid(at, end - at);
        bool isNumber = false;
        if (!isString && !token.isEmpty()) {
            std::ignore = token.toDouble(&isNumber);
        }
        if (isString) {
            add(at, end, line.mid(end).trimmed().startsWith(u':') ? colours.accent : colours.ok);
        } else if (isNumber) {
            add(at, end, colours.warning);
        } else if (token == u"true" || token == u"false" || token == u"null") {
            add(at, end, colours.muted);
        }
    }
    return formats;
}

void addJsonColours(QPlainTextEdit& editor) {
    new JsonColours(editor);
}

}  // namespace brokerscope
