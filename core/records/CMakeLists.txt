brokerscope_library(
  FOLDER core/records
  LINKS core_codec
  PRIVATE_LINKS brokerscope::zstd brokerscope::snappy ZLIB::ZLIB brokerscope::lz4 brokerscope::isal)
