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
int endOfJsonString(const QString& line, int opening) {
    int at = opening + 1;
    while (at < line.size() && line[at] != u'"') {
        at += line[at] == u'\\' ? 2 : 1;
    }
    return std::min(at + 1, static_cast<int>(line.size()));
}

int endOfJsonWord(const QString& line, int first) {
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
        if (line.isEmpty() || !QStringView(u" \t{[\"").contains(line.front()) ||
            document()->characterCount() > kMaxColouredLetters) {
            return;
        }
        const Palette& colours = Palette::of(m_editor.palette());
        for (int at = 0, end = 0; at < line.size(); at = std::max(end, at + 1)) {
            const bool isString = line[at] == u'"';
            end = isString ? endOfJsonString(line, at) : endOfJsonWord(line, at);
            const QStringView token = QStringView(line).mid(at, end - at);
            bool isNumber = false;
            std::ignore = token.toDouble(&isNumber);
            if (isString) {
                const bool isName = QStringView(line).mid(end).trimmed().startsWith(u':');
                setFormat(at, end - at, isName ? colours.accent : colours.ok);
            } else if (isNumber) {
                setFormat(at, end - at, colours.warning);
            } else if (token == u"true" || token == u"false" || token == u"null") {
                setFormat(at, end - at, colours.muted);
            }
        }
    }

private:
    QPlainTextEdit& m_editor;
};

}  // namespace

void addJsonColours(QPlainTextEdit& editor) {
    new JsonColours(editor);
}

}  // namespace brokerscope
