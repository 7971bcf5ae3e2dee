brokerscope_test(FOLDER unit/core/findings LINKS core_findings core_capture)
