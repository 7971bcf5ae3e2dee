#include "core/net/schema_registry_client.h"

#include "core/base/hex.h"

#include <QEventLoop>
#include <QTcpServer>
#include <QTcpSocket>
#include <QThread>

#include <gmock/gmock.h>

namespace brokerscope {

namespace {

// Responds to each HTTP request with the Avro schema "long".
void serveLongSchema(QTcpSocket* socket, QByteArray& received) {
    QObject::connect(socket, &QTcpSocket::readyRead, socket, [socket, &received] {
        received += socket->readAll();
        if (received.endsWith("\r\n\r\n")) {
            const QByteArray body(R"({"schema":"\"long\""})");
            socket->write("HTTP/1.1 200 OK\r\nContent-Length: " + QByteArray::number(body.size()) + "\r\n\r\n" + body);
        }
    });
}

TEST(SchemaRegistryClient, APayloadReaderFetchesTheSchemaThatAValueNames) {
    QByteArray received;
    QTcpServer registry;
    ASSERT_TRUE(registry.listen(QHostAddress::LocalHost));
    QObject::connect(&registry, &QTcpServer::newConnection, &registry,
                     [&] { serveLongSchema(registry.nextPendingConnection(), received); });

    const ByteBuffer bytes = fromHex("00 00000007 54").value();
    RecordView record;
    record.value = {.bytes = bytes, .isNull = false};
    const std::string url = "http://127.0.0.1:" + std::to_string(registry.serverPort());
    PayloadReader reader = PayloadReader::create({.schemas = openSchemaRegistry(url)}).value();
    std::optional<DecodedPayload> payload;
    // The reader blocks, and the registry needs this thread's event loop.
    const std::unique_ptr<QThread> thread(QThread::create([&] { payload = reader.value(record); }));
    QEventLoop loop;
    QObject::connect(thread.get(), &QThread::finished, &loop, &QEventLoop::quit);
    thread->start();
    loop.exec();
    thread->wait();

    EXPECT_THAT(received.toStdString(), ::testing::StartsWith("GET /schemas/ids/7"));
    EXPECT_EQ(payload.value().json, "42");
}

}  // namespace

}  // namespace brokerscope
