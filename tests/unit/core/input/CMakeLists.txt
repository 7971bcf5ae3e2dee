brokerscope_test(FOLDER unit/core/input LINKS core_input LibArchive::LibArchive)
