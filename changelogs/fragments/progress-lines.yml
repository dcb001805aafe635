minor_changes:
  - >-
    While all is well, a wait says what it waits for, such as ``Waiting for n1 to go on duty.`` After 30
    seconds it also says what is missing. A step ends with ``Step 1 of 5 done`` and its duration.
  - >-
    ``deploy`` prints each warning once. The result ``remarks`` still has all of them.
