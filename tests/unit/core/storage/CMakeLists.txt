brokerscope_test(FOLDER unit/core/storage LINKS core_storage core_text)
