brokerscope_test(FOLDER unit/core/base LINKS core_base brokerscope::archive)
