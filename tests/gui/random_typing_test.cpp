#include "core/codec/decoder.h"
#include "core/records/record_reader.h"
#include "tests/gui/typing_window.h"
#include "ui/forms/bytes_editor.h"
#include "ui/forms/draft_json_view.h"
#include "ui/forms/json_editor.h"
#include "ui/pages/compose/request/target_box.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/widgets/segmented_control.h"
#include <QAbstractSpinBox>
#include <QDialogButtonBox>
#include <QPushButton>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QTableView>
#include <gmock/gmock.h>
#include <random>

namespace brokerscope {

namespace {

// The value that a text stands for, worked out without the product's parsers. Nothing: it is invalid.
using TypedValue = std::optional<std::string>;
using TypingOracle = std::function<TypedValue(const QString&)>;

bool matchesWhole(const QString& text, const char* pattern) {
    return text.contains(QRegularExpression(QRegularExpression::anchoredPattern(QLatin1String(pattern))));
}

TypingOracle integerIn(qlonglong min, qlonglong max, const char* pattern = R"(\h*-?(\d+|0x[\da-f]+)\h*)") {
    return [=](const QString& text) {
        bool fits = false;
        const qlonglong value = text.trimmed().toLongLong(&fits, text.contains(u'x') ? 16 : 10);
        return matchesWhole(text, pattern) && fits && value >= min && value <= max ? TypedValue(std::to_string(value))
                                                                                   : std::nullopt;
    };
}

TypedValue verbatim(const QString& text) {
    return text.toStdString();
}

TypedValue hexPairs(const QString& text) {
    return matchesWhole(text, R"(( *[\da-f]{2})* *)") ? TypedValue(QByteArray::fromHex(text.toLatin1()).toStdString())
                                                      : std::nullopt;
}

// A sample is a valid text with up to two random insertions.
struct TypingSamples {
    QString valid;  // '#' is a random digit
    QStringList insertions;
};
const TypingSamples kNumberSamples{QStringLiteral("1#"),
                                   QStringLiteral(",|.| |-|0x|x|\u202f|\u0663|7|000|99999999999999999999").split(u'|')};
const TypingSamples kTextSamples{QStringLiteral("k#"),
                                 QStringLiteral(" |\u00a0|\u00e9|\u4e2d|\"|\\|null|%1|K").split(u'|')};
const TypingSamples kHexSamples{QStringLiteral("c#f#"), QStringLiteral(" |g|0|ab|!").split(u'|')};

// BROKERSCOPE_TYPING_SEED selects other texts.
class RandomTyping : public TypingWindow {
protected:
    // `enter` types a text and returns what would leave the window, or nothing if that is blocked.
    void check(const TypingSamples& samples, const TypingOracle& oracle,
               const std::function<TypedValue(const QString&)>& enter) {
        constexpr int kRounds = 9;
        for (int round = 0; round < kRounds; ++round) {
            QString text = samples.valid;
            for (QChar& character : text) {
                character = character == u'#' ? QChar('0' + below(10)) : character;
            }
            for (int i = 0; i < round % 3; ++i) {
                const int position = below(text.size() + 1);
                text.insert(position, samples.insertions.at(below(samples.insertions.size())));
            }
            EXPECT_EQ(enter(text), oracle(text)) << "typed \"" << text.toStdString() << '"';
        }
    }

    // The field in the frame that the broker received. Invalid: Send was blocked, with a message that has `name`.
    NodeRef send(const char* path, const char* name) {
        const QSignalSpy blocked(&page().notices(), &RequestNotices::notSent);
        std::shared_ptr<const ValueTree> frame;
        const QObject context;
        QObject::connect(&page(), &ComposePage::answered, &context, [&](const SendResult& result) {
            frame = decodeRequestFrame(m_window.registry(), result.exchange->request);
        });
        page().sendNow(true);
        EXPECT_TRUE(waitUntil([&] { return frame != nullptr || !blocked.isEmpty(); }));
        if (frame == nullptr) {
            EXPECT_THAT(shownBlocker(), ::testing::HasSubstr(name));
            return {};
        }
        return findPath(NodeRef::root(frame), path);
    }

    TypedValue sendValue(const char* path, const char* name) {
        const NodeRef node = send(path, name);
        if (!node.isValid()) {
            return std::nullopt;
        }
        if (node.kind() != NodeKind::Scalar) {
            return std::string(asText(node.content()));
        }
        return node.field()->type == FieldType::Float64 ? std::to_string(node.node().real)
                                                        : std::to_string(node.node().integer);
    }

    void checkField(const char* path, const TypingSamples& samples, const TypingOracle& oracle) {
        SCOPED_TRACE(path);
        ASSERT_TRUE(field(path).isValid());
        const std::string name = field(path).siblingAtColumn(0).data().toString().toStdString();
        page().target().setValue(QStringLiteral("any"));
        check(samples, oracle, [&](const QString& text) {
            typeIntoField(path, text);
            typeIntoField("header.clientId", QStringLiteral("c"));
            TypedValue sent = sendValue(path, name.c_str());
            EXPECT_TRUE(sent || shown(path) == text.toStdString() ||
                        shown(path) == text.toStdString() + "\u2003ID unknown")
                << shown(path);
            return sent;
        });
        QTest::keyClick(&form(), Qt::Key_Escape);
    }

    // Ends with a valid text, for the editor that is checked next.
    void checkRecord(const TypingSamples& samples, const TypingOracle& oracle,
                     const std::function<void(const QString&)>& enter,
                     const std::function<std::string(const RecordView&)>& read) {
        check(samples, oracle, [&](const QString& text) -> TypedValue {
            enter(text);
            typeIntoField("timeoutMs", QStringLiteral("9"));
            const NodeRef records = send(kRecordsPath, "records[0]");
            BatchEntry entry;
            if (!records.isValid() || !BatchIterator(records.content()).next(entry)) {
                return std::nullopt;
            }
            RecordReader reader;
            reader.open(entry);
            return reader.next() ? read(reader.record()) : "no record";
        });
        enter(QStringLiteral("00"));
    }

private:
    int below(qsizetype limit) { return static_cast<int>(m_random() % static_cast<unsigned>(limit)); }

    std::mt19937 m_random{static_cast<unsigned>(qEnvironmentVariableIntValue("BROKERSCOPE_TYPING_SEED"))};
};

TEST_F(RandomTyping, NumbersInTheForm) {
    open("ListOffsets", 7);
    checkField("topics[0].partitions[0].currentLeaderEpoch", kNumberSamples, integerIn(INT32_MIN, INT32_MAX));
    checkField("topics[0].partitions[0].timestamp", kNumberSamples, integerIn(INT64_MIN, INT64_MAX));
    checkField("replicaId", kNumberSamples, integerIn(INT32_MIN, INT32_MAX));
    checkField("header.correlationId", kNumberSamples, integerIn(INT32_MIN, INT32_MAX));
    open("AlterClientQuotas", 1);
    page().draft().setData(field("validateOnly"), true);
    checkField("entries[0].ops[0].value", kNumberSamples, [](const QString& text) {
        return matchesWhole(text, R"(\h*-?\d*\.?\d*\h*)") ? TypedValue(std::to_string(text.trimmed().toDouble()))
                                                          : std::nullopt;
    });
}

TEST_F(RandomTyping, TextBytesAndUuidsInTheForm) {
    open("ListOffsets", 7);
    EntityOffers offers;
    offers.byEntity.insert(QStringLiteral("topicName"), {QStringLiteral("ORDERS")});
    page().draft().setOffers(offers);
    checkField("topics[0].name", {QStringLiteral("orders"), kTextSamples.insertions}, verbatim);
    open("SyncGroup", 5);
    page().draft().editor().addElement(field("assignments"));
    checkField("protocolName", kTextSamples, verbatim);
    checkField("assignments[0].assignment", kHexSamples, hexPairs);
    open("Produce", 13);
    checkField("topicData[0].topicId", {QStringLiteral("########-####-####-####-############"), kHexSamples.insertions},
               [](const QString& text) {
                   return text.trimmed().size() == 36 ? hexPairs(QString(text).remove(u'-')) : std::nullopt;
               });
}

TEST_F(RandomTyping, Json) {
    open("ListOffsets", 7);
    page().target().setValue(QStringLiteral("any"));
    page().request().setShowingJson(true);
    JsonEditor& editor = page().request().json().editor();
    check({QStringLiteral("1#"), QStringLiteral(",5|x| |-|7|99999999999").split(u'|')},
          integerIn(INT32_MIN, INT32_MAX, R"( *-?\d+ *)"), [&](const QString& text) {
              type(editor, QStringLiteral(R"({"replicaId":%1})").arg(text));
              return sendValue("replicaId", "JSON");
          });
    check({QStringLiteral("k\u00a0#"), QStringLiteral(" |\u00e9|//").split(u'|')}, verbatim, [&](const QString& text) {
        type(editor, QStringLiteral(R"({"topics":[{"name":"%1"}]})").arg(text));
        return sendValue("topics[0].name", "JSON");
    });
}

TEST_F(RandomTyping, Records) {
    open("Produce", 9);
    typeIntoField("topicData[0].name", QStringLiteral("no-such-topic"));
    page().target().setValue(QStringLiteral("any"));
    const auto key = [](const RecordView& record) { return std::string(asText(record.key.bytes)); };
    const auto value = [](const RecordView& record) { return std::string(asText(record.value.bytes)); };
    const auto offset = [](const RecordView& record) { return std::to_string(record.offset); };
    const auto into = [this](const char* path) {
        return [this, at = kRecordsPath + std::string(path)](const QString& text) { typeIntoField(at.c_str(), text); };
    };
    const auto intoValueAs = [this](BytesEditor::Form format) {
        return [this, format](const QString& text) {
            page().request().form().goTo(QLatin1String(kValuePath));
            QTest::keyClick(&form(), Qt::Key_F2);
            auto* editor = qobject_cast<BytesEditor*>(form().indexWidget(field(kValuePath)));
            ASSERT_NE(editor, nullptr);
            type(*editor->focusProxy(), {});
            editor->setForm(format);
            type(*editor->focusProxy(), text);
            QTest::keyClick(editor, Qt::Key_Return);
            QCoreApplication::sendPostedEvents(nullptr, QEvent::MetaCall);
        };
    };
    checkRecord(kTextSamples, verbatim, intoValueAs(BytesEditor::Form::Text), value);
    checkRecord(kTextSamples, verbatim, into("[0].records[0].key"), key);
    checkRecord(kNumberSamples, integerIn(INT32_MIN, INT32_MAX), into("[0].records[0].more.offsetDelta"), offset);
    checkRecord(kNumberSamples, integerIn(INT64_MIN, INT64_MAX), into("[0].more.baseOffset"), offset);
    checkRecord(kHexSamples, hexPairs, intoValueAs(BytesEditor::Form::Hex), value);
    const auto base64 = [](const QString& text) {
        return text.contains(u'!') ? std::nullopt : TypedValue(QByteArray::fromBase64(text.toLatin1()).toStdString());
    };
    checkRecord({QStringLiteral("aG##"), QStringLiteral("!|Zm9v").split(u'|')}, base64,
                intoValueAs(BytesEditor::Form::Base64), value);

    page().draft().setData(field(kValuePath), QByteArray("x"));
    page().draft().editor().addElement(field("topicData[0].partitionData[0].records[0].records[0].headers"));
    checkRecord(kTextSamples, verbatim, into("[0].records[0].headers[0].key"), [](const RecordView& record) {
        RecordHeaderView header;
        RecordHeaders(record).next(header);
        return std::string(header.key);
    });
}

// These are not in the frame, and a random target must not be contacted.
TEST_F(RandomTyping, TargetTimeoutAndTransportOptions) {
    open("ApiVersions", 3);
    page().tools().askForDelivery();
    const auto checkBox = [this](QWidget& box, const TypingOracle& oracle, auto read) {
        check(kNumberSamples, oracle, [&](const QString& text) {
            type(box, text);
            QTest::keyClick(&box, Qt::Key_Return);
            EXPECT_EQ(box.findChild<QLineEdit*>()->text(), text);
            const auto request = page().makeRequest();
            EXPECT_TRUE(request || page().messages().cause().contains(box.accessibleName()));
            return request ? TypedValue(std::to_string(read(*request))) : std::nullopt;
        });
        type(box, QStringLiteral("1"));
    };
    using Request = const SendRequest&;
    checkBox(page().target(), integerIn(0, INT32_MAX, R"(\h*\d+\h*)"), [](Request r) { return r.target.brokerId; });
    checkBox(named<QAbstractSpinBox>(page(), "Timeout"), integerIn(1, 3600),
             [](Request r) { return r.timeout.count() / 1000; });
    checkBox(named<QAbstractSpinBox>(page(), "Bytes per write"), integerIn(0, WritePace::kLargestPiece),
             [](Request r) { return r.delivery.pace.pieceBytes; });
    checkBox(named<QAbstractSpinBox>(page(), "Pause"), integerIn(0, WritePace::kLongestPause.count()),
             [](Request r) { return r.delivery.pace.pause.count(); });
}

TEST_F(RandomTyping, TheVersionOfAnEmbeddedStructure) {
    open("JoinGroup", 5);
    check({QStringLiteral("2"), kNumberSamples.insertions}, integerIn(INT16_MIN, INT16_MAX), [&](const QString& text) {
        typeIntoField("protocols[0].metadata.version", text);
        const ByteView bytes = page().draft().node(field("protocols[0].metadata")).content();
        return blocker().empty() ? TypedValue(std::to_string(readInteger(FieldType::Int16, bytes.data())))
                                 : std::nullopt;
    });
}

}  // namespace

}  // namespace brokerscope
