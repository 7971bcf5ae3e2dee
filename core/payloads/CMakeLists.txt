brokerscope_library(FOLDER core/payloads LINKS core_records PRIVATE_LINKS core_input brokerscope::protobuf ZLIB::ZLIB)
